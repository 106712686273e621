namespace Actors.Api.Tallying.Mail;

/// <summary>A ticket email as an attendee would receive it, with a sample ticket.</summary>
/// <param name="Html">A complete HTML document. Its images are data URLs.</param>
public sealed record TicketMailPreview(string Subject, string Text, string Html);
