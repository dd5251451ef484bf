using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;

namespace Trading.Parsing;

internal delegate void FieldVisitor<T>(FieldCodec codec, ref T value);

/// <summary>
/// Selects or generates the method that <see cref="FieldCodec"/> uses to encode and decode each type.
/// </summary>
internal static class FieldVisitors
{
    public static FieldVisitor<T> Of<T>() => Cache<T>.Value ??= MethodFor(typeof(T)).CreateDelegate<FieldVisitor<T>>();

    public static FieldVisitor<T> OfFields<T>() => Cache<T>.Fields ??= EmitFieldVisitor(typeof(T)).CreateDelegate<FieldVisitor<T>>();

    public static MethodInfo MethodFor(Type type) => type switch
    {
        _ when type == typeof(string) => GetCodecMethod(nameof(FieldCodec.Text)),
        _ when type == typeof(byte[]) => GetCodecMethod(nameof(FieldCodec.Bytes)),
        _ when type == typeof(ReadOnlyMemory<byte>) => GetCodecMethod(nameof(FieldCodec.Memory)),
        _ when IsConstructedFrom(type, typeof(ImmutableSortedDictionary<,>)) => GetCodecMethod(nameof(FieldCodec.Sorted), type.GenericTypeArguments),
        _ when IsConstructedFrom(type, typeof(ImmutableDictionary<,>)) => GetCodecMethod(nameof(FieldCodec.Hashed), type.GenericTypeArguments),
        { IsSZArray: true } => GetCodecMethod(nameof(FieldCodec.Items), type.GetElementType()!),
        { IsValueType: true } => IsPlain(type) && RuntimeHelpers.SizeOf(type.TypeHandle) <= byte.MaxValue
            ? GetCodecMethod(nameof(FieldCodec.Plain), type) : EmitFieldVisitor(type),
        _ when type.IsDefined(typeof(JsonConverterAttribute)) => GetCodecMethod(nameof(FieldCodec.Json), type),
        _ when (type.IsSealed && type.BaseType == typeof(object)) || IsConstructedFrom(type, typeof(List<>)) =>
            GetCodecMethod(nameof(FieldCodec.Instance), type),
        _ => throw new NotSupportedException($"{type} cannot be passed to or from a parser worker."),
    };

    /// <summary>
    /// Generates a method that encodes or decodes every field of a type. It emits IL, because neither C# nor an
    /// expression tree can take a writable reference to a read-only field.
    /// </summary>
    private static DynamicMethod EmitFieldVisitor(Type type)
    {
        var method = new DynamicMethod(type.Name, null, [typeof(FieldCodec), type.MakeByRefType()], typeof(FieldCodec), true);
        var code = method.GetILGenerator();
        foreach (var field in FieldsOf(type))
        {
            code.Emit(OpCodes.Ldarg_0);
            code.Emit(OpCodes.Ldarg_1);
            code.Emit(type.IsValueType ? OpCodes.Nop : OpCodes.Ldind_Ref);
            code.Emit(OpCodes.Ldflda, field);
            code.Emit(OpCodes.Call, MethodFor(field.FieldType));
        }

        code.Emit(OpCodes.Ret);
        return method;
    }

    public static IEnumerable<FieldInfo> FieldsOf(Type type) =>
        type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic).OrderBy(field => field.MetadataToken);

    private static bool IsPlain(Type type) => type.IsPrimitive || (type.IsValueType && FieldsOf(type).All(one => IsPlain(one.FieldType)));

    private static bool IsConstructedFrom(Type type, Type definition) => type.IsGenericType && type.GetGenericTypeDefinition() == definition;

    private static MethodInfo GetCodecMethod(string name, params Type[] arguments)
    {
        var method = typeof(FieldCodec).GetMethod(name, BindingFlags.Static | BindingFlags.NonPublic)!;
        return arguments.Length == 0 ? method : method.MakeGenericMethod(arguments);
    }

    private static class Cache<T>
    {
        public static FieldVisitor<T>? Value;
        public static FieldVisitor<T>? Fields;
    }
}
