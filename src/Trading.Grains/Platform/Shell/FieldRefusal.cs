namespace Trading.Grains.Shell;

/// <summary>Refuses a plainly invalid value in any command. The form marks the field that it names.</summary>
internal static class FieldRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal FieldInvalid = Declare.Invalid(
        "A value is missing, too long or out of range.", "有一项没有填写、过长，或者超出允许的范围。");

    /// <param name="field">The field's JSON name.</param>
    public static Refusal Of(string field) => FieldInvalid.With("field", field);
}
