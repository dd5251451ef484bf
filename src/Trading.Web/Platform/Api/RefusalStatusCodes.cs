namespace Trading.Web.Platform.Api;

/// <summary>Looks up the HTTP status with which a refusal code is declared.</summary>
internal static class RefusalStatusCodes
{
    public static int Of(string code) =>
        DeclaredRefusals.Catalog.Find(code)?.Status ?? StatusCodes.Status409Conflict;
}
