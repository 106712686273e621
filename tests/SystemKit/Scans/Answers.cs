namespace Actors.SystemKit;

/// <summary>The answers that a fault test sends or expects, as they appear in JSON.</summary>
internal static class Answers
{
    public const string Ask = "ask";
    public const string Admitted = "admitted";
    public const string Left = "left";
    public const string Absent = "absent";
    public const string WrongType = "wrong-type";
    public const string WrongTime = "wrong-time";
    public const string Duplicate = "duplicate";
}
