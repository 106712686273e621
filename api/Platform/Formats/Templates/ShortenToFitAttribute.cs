namespace Actors.Api.Formats;

/// <summary>
/// Marks a text that only people read. <see cref="TemplateJson"/> makes it fit its <see cref="StringLengthAttribute"/>
/// instead of refusing it, because a workflow ignores errors by default and would lose the whole request.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ShortenToFitAttribute : Attribute
{
    /// <summary>Whether the text may have line breaks and tabs.</summary>
    public bool IsMultiline { get; set; }
}
