using MimeKit;

namespace Actors.Api.Printing;

/// <summary>Finds the documents in an email, also inside forwarded emails, winmail.dat and signed content.</summary>
internal sealed class MailUnpacker
{
    public const int MaxDocuments = 10;

    /// <summary>How many containers, such as forwarded emails, can be inside each other.</summary>
    public const int MaxDepth = 5;

    /// <summary>Limits the work for one email, and the recursion into multipart bodies.</summary>
    private const int MaxParts = 300;
    private const int MaxHtmlLength = 1 << 20;
    private const int MaxNameLength = 200;

    private readonly List<MimePart> _files = [];
    private readonly List<MailOmission> _omissions = [];
    private readonly StringBuilder _html = new();
    private readonly CancellationToken _cancellation;
    private int _parts;

    private MailUnpacker(CancellationToken cancellationToken) => _cancellation = cancellationToken;

    public static MailContents Unpack(MimeMessage message, CancellationToken cancellationToken)
    {
        var unpacker = new MailUnpacker(cancellationToken);
        unpacker.Visit(message.Body, depth: 0);
        return unpacker.SelectDocuments();
    }

    private static string? GetFileName(MimeEntity entity) =>
        entity.ContentDisposition?.FileName ?? entity.ContentType.Name;

    private static string GetName(MimeEntity entity)
    {
        var given = GetFileName(entity) ?? (entity as MessagePart)?.Message?.Subject;
        var name = RegisterFileRequest.Sanitize(given ?? "", MaxNameLength).Trim();
        if (name.Length > 0)
        {
            return name;
        }

        return MimeTypes.TryGetExtension(entity.ContentType.MimeType, out var extension)
            ? $"document{extension}"
            : "document";
    }

    /// <summary>Returns whether a part is a digital signature, a public key or the metadata of a Mac file.</summary>
    private static bool IsTechnical(MimePart part) =>
        part.ContentType.MediaSubtype.EndsWith("-signature", StringComparison.OrdinalIgnoreCase)
        || part.ContentType.IsMimeType("application", "pgp-keys")
        || part.ContentType.IsMimeType("application", "applefile");

    private void Visit(MimeEntity? entity, int depth)
    {
        if (entity is null || _parts > MaxParts)
        {
            return;
        }

        _parts++;
        if (_parts > MaxParts || depth > MaxDepth)
        {
            Omit(MailOmissionReason.Unreadable, entity);
            return;
        }

        switch (entity)
        {
            case Multipart when entity.ContentType.IsMimeType("multipart", "encrypted"):
                Omit(MailOmissionReason.Encrypted, entity);
                break;
            case Multipart multipart:
                foreach (var child in multipart)
                {
                    Visit(child, depth);
                }

                break;
            case MessagePart forwarded:
                VisitForwarded(forwarded, forwarded.Message?.Body, depth);
                break;
            case TextPart { FileName: null, IsAttachment: false } text:
                KeepHtml(text);
                break;
            case MimePart { Content: not null } part when !IsTechnical(part):
                VisitFile(part, depth);
                break;
        }
    }

    private void VisitFile(MimePart part, int depth)
    {
        var kind = MailContainers.Detect(part);
        if (kind is MailContainerKind.None)
        {
            _files.Add(part);
        }
        else if (kind is MailContainerKind.Encrypted)
        {
            Omit(MailOmissionReason.Encrypted, part);
        }
        else if (MailContainers.TryOpen(part, kind, _cancellation) is not { } body)
        {
            Omit(MailOmissionReason.Unreadable, part);
        }
        else if (kind is MailContainerKind.Email)
        {
            VisitForwarded(part, body, depth);
        }
        else
        {
            Visit(body, depth + 1);
        }
    }

    private void VisitForwarded(MimeEntity container, MimeEntity? body, int depth)
    {
        var foundBefore = _files.Count + _omissions.Count;
        Visit(body, depth + 1);
        if (_files.Count + _omissions.Count == foundBefore)
        {
            Omit(MailOmissionReason.NoAttachment, container);
        }
    }

    private void KeepHtml(TextPart text)
    {
        if (text is { IsHtml: true, Content: not null } && _html.Length < MaxHtmlLength)
        {
            // Only ASCII markup is read, so ignore the declared charset, which may be unknown.
            var html = text.GetText(Encoding.Latin1);
            _html.Append(html, 0, Math.Min(html.Length, MaxHtmlLength));
        }
    }

    private void Omit(MailOmissionReason reason, MimeEntity entity) => _omissions.Add(new(reason, GetName(entity)));

    private MailContents SelectDocuments()
    {
        var html = _html.ToString();
        var documents = new List<MailDocument>();
        foreach (var file in _files)
        {
            if (InlinePictures.IsDecoration(file, html))
            {
                Omit(MailOmissionReason.Logo, file);
            }
            else if (documents.Count == MaxDocuments)
            {
                Omit(MailOmissionReason.TooMany, file);
            }
            else
            {
                documents.Add(new(GetName(file), file.Content!));
            }
        }

        return new(documents, _omissions);
    }
}
