namespace Actors.Mail;

/// <summary>A file attached to an email.</summary>
/// <param name="ContentType">The media type, such as <c>application/pdf</c>.</param>
public sealed record MailAttachment(string FileName, string ContentType, ReadOnlyMemory<byte> Content)
{
    /// <summary>
    /// The ID by which the HTML shows this file as an image (<c>cid:</c>, RFC 2392), or null for an ordinary attachment.
    /// </summary>
    public string? ContentId { get; init; }
}
