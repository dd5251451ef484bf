namespace Trading.Web.Tests.Support;

/// <summary>
/// At each start Orleans has the whole heap collected, again and again until its size changes by less than a twentieth, and all tests stand still
/// meanwhile. Beside a gigabyte that nobody touches, and that takes no memory for that, once is enough.
/// </summary>
internal static class Ballast
{
    private static readonly byte[] Bytes = GC.AllocateUninitializedArray<byte>(1 << 30);

    public static void TakeOn() => GC.KeepAlive(Bytes);
}
