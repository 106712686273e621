namespace Actors.Mail;

/// <summary>A file attached to an email.</summary>
/// <param name="ContentType">The media type, such as <c>application/pdf</c>.</param>
public sealed record MailAttachment(string FileName, string ContentType, ReadOnlyMemory<byte> Content);
