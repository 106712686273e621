namespace Actors.Storage;

/// <summary>Thrown when a <see cref="ListQuery"/> is invalid. The message names the parameter.</summary>
public sealed class ListQueryException(LocalizableText text) : Exception(text.ToString())
{
    /// <summary>The untranslated message.</summary>
    public LocalizableText Text { get; } = text;
}
