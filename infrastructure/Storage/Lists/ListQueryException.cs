namespace Actors.Storage;

/// <summary>Thrown when a <see cref="ListQuery"/> is invalid. The message names the parameter.</summary>
public sealed class ListQueryException(string parameter, LocalizableText text) : Exception(text.ToString())
{
    /// <summary>The name of the query parameter.</summary>
    public string Parameter { get; } = parameter;

    /// <summary>The untranslated message.</summary>
    public LocalizableText Text { get; } = text;
}
