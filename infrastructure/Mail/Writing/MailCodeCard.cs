namespace Actors.Mail;

/// <summary>A block of an email that shows a QR code beside some facts.</summary>
/// <param name="Description">The alternative text of the image.</param>
/// <param name="Caption">The text below the image, such as a code to type.</param>
/// <param name="Note">A sentence below the facts, or an empty string.</param>
/// <param name="Text">What the plain text has in place of the card.</param>
public sealed record MailCodeCard(
    ReadOnlyMemory<byte> Png,
    string Description,
    string Caption,
    IReadOnlyList<(string Label, string Value)> Facts,
    string Note,
    string Text
);
