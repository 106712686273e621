namespace Actors.Storage;

/// <summary>One letter of a <see cref="SearchWord"/>.</summary>
/// <param name="Forms">The letters of which a key must have one.</param>
/// <param name="Optional">The letters that may follow it, any number of times.</param>
internal sealed record SearchLetter(string Forms, string Optional = "")
{
    public string ToPattern()
    {
        var required = Forms.Length > 1 ? $"[{Forms}]" : Forms;
        return Optional.Length > 0 ? $"{required}[{Optional}]*" : required;
    }
}
