using MimeKit;
using MimeKit.Text;

namespace Actors.Mail;

/// <summary>Builds MIME messages. The output is deterministic: the same email produces the same bytes.</summary>
public static class MailMessages
{
    /// <summary>An ID cannot be folded, and a line has at most 998 characters (RFC 5322).</summary>
    private const int MaxMessageIdLength = 900;

    public static MimeMessage Create(OutgoingMail mail, MailParty from, DateTimeOffset date)
    {
        var idHash = TextHash.ToHex(mail.Id, bytes: 16);
        var message = new MimeMessage
        {
            Date = date.ToUniversalTime(),
            Subject = ToSingleLine(mail.Subject),
            Body = CreateBody(mail, idHash),
        };
        message.From.Add(ToSender(from));
        message.To.AddRange(mail.To.Select(ToMailbox));
        message.Cc.AddRange(mail.Cc.Select(ToMailbox));
        if (mail.ReplyTo is not null)
        {
            message.ReplyTo.Add(ToSender(mail.ReplyTo));
        }

        // Derive the Message-ID from the email's id. If an email is sent twice because an SMTP response was lost, the
        // recipient can then detect the duplicate.
        message.MessageId = $"{idHash}@{from.Address[(from.Address.LastIndexOf('@') + 1)..]}";
        if (ParseMessageId(mail.InReplyTo) is { } original)
        {
            // Unlike the typed properties, these do not throw for an ID that breaks the grammar.
            message.Headers.Add(HeaderId.InReplyTo, original);
            message.Headers.Add(HeaderId.References, original);
        }

        message.Headers.Add("Auto-Submitted", mail.InReplyTo is null ? "auto-generated" : "auto-replied");

        // Exchange ignores Auto-Submitted.
        message.Headers.Add("X-Auto-Response-Suppress", "OOF, AutoReply");
        message.Prepare(EncodingConstraint.SevenBit);
        return message;
    }

    private static string? ParseMessageId(string? text) =>
        text?.Trim('<', '>') is { Length: > 0 and <= MaxMessageIdLength } id
        && id.All(c => c is > ' ' and < '\x7F' and not ('<' or '>'))
            ? $"<{id}>"
            : null;

    private static MimeEntity CreateBody(OutgoingMail mail, string idHash)
    {
        var alternatives = new List<MimeEntity> { new TextPart(TextFormat.Plain) { Text = mail.Text } };
        if (mail.Html is not null)
        {
            var html = new TextPart(TextFormat.Html) { Text = mail.Html };
            var images = mail.Attachments.Where(file => file.ContentId is not null).Select(CreateAttachment).ToList();
            alternatives.Add(images.Count == 0 ? html : CreateRelated($"=_r{idHash}", html, images));
        }

        var attachments = mail.Attachments.Where(file => file.ContentId is null).Select(CreateAttachment).ToList();
        if (mail.Calendar is { } calendar)
        {
            // Calendar apps ignore this part unless its Content-Type has a method parameter (RFC 6047, section 2.4).
            var invitation = new TextPart("calendar") { Text = calendar.Text };
            invitation.ContentType.Parameters.Add("method", calendar.Method);
            alternatives.Add(invitation);
            attachments.Add(
                CreateAttachment(
                    new MailAttachment("invite.ics", "application/ics", Encoding.UTF8.GetBytes(calendar.Text))
                )
            );
        }

        var text = alternatives is [var only] ? only : CreateMultipart("alternative", $"=_a{idHash}", alternatives);
        return attachments.Count == 0 ? text : CreateMultipart("mixed", $"=_m{idHash}", attachments.Prepend(text));
    }

    private static Multipart CreateMultipart(string kind, string boundary, IEnumerable<MimeEntity> parts) =>
        new(kind, [.. parts]) { Boundary = boundary };

    /// <summary>Groups HTML with the images that it shows (RFC 2387).</summary>
    private static Multipart CreateRelated(string boundary, TextPart html, List<MimeEntity> images)
    {
        var related = CreateMultipart("related", boundary, images.Prepend(html));
        related.ContentType.Parameters.Add("type", "text/html");
        return related;
    }

    private static MimeEntity CreateAttachment(MailAttachment attachment)
    {
        var contentType =
            ContentType.TryParse(attachment.ContentType, out var parsed) && !attachment.ContentType.Any(char.IsControl)
                ? parsed
                : new ContentType("application", "octet-stream");
        var disposition = attachment.ContentId is null ? ContentDisposition.Attachment : ContentDisposition.Inline;
        return new MimePart(contentType)
        {
            Content = new MimeContent(new ReadOnlyMemoryStream(attachment.Content)),
            ContentTransferEncoding = ContentEncoding.Base64,
            ContentDisposition = new ContentDisposition(disposition),
            ContentId = attachment.ContentId,
            FileName = ToSingleLine(attachment.FileName).Replace('/', '_').Replace('\\', '_'),
        };
    }

    private static MailboxAddress ToMailbox(MailParty party) =>
        new(party.Name is null ? null : ToSingleLine(party.Name), party.Address);

    /// <summary>
    /// Replaces the characters with which a name resembles an address or a list of addresses. Large providers refuse
    /// such a sender even if the name is quoted correctly.
    /// </summary>
    private static MailboxAddress ToSender(MailParty party)
    {
        var words = ToSingleLine(party.Name ?? "")
            .Replace('"', '\'')
            .Split([' ', '@', ':', ',', ';', '<', '>', '\\'], StringSplitOptions.RemoveEmptyEntries);
        return new(string.Join(' ', words), party.Address);
    }

    /// <summary>Replaces line breaks and other control characters with spaces, to prevent header injection.</summary>
    public static string ToSingleLine(string text) => new([.. text.Trim().Select(c => char.IsControl(c) ? ' ' : c)]);
}
