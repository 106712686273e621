namespace Actors.Storage;

/// <summary>A part of an audit event's details: a value, or words that are translated when they are shown.</summary>
/// <param name="Text">The value, or the English words.</param>
/// <param name="Context">As in the catalogs. It is empty for words without one, and null for a value.</param>
/// <param name="Plural">The English plural of words that contain <paramref name="Count"/>, or null.</param>
public sealed record AuditPart(string Text, string? Context = null, string? Plural = null, long? Count = null)
{
    public static AuditPart FromWords(LocalizableText words) =>
        words.Values.Count > 0
            ? new(words.ToString())
            : new(words.English, words.Context ?? "", words.EnglishPlural, words.Count);

    public bool IsValue() => Context is null;

    public string Translate(Language language)
    {
        if (IsValue())
        {
            return Text;
        }

        var words = new LocalizableText(Text, [])
        {
            Context = Context is "" ? null : Context,
            EnglishPlural = Plural,
            Count = Count ?? 0,
        };
        return language.Translate(words);
    }
}
