using System.Security.Cryptography.Pkcs;
using MimeKit;
using MimeKit.Tnef;

namespace Actors.Api.Printing;

/// <summary>Recognizes and opens the attachments that contain other parts.</summary>
internal static class MailContainers
{
    private const string SignedExtension = ".p7m";

    private static ReadOnlySpan<byte> TnefSignature => [0x78, 0x9F, 0x3E, 0x22];

    /// <remarks>Mail programs and gateways often label a container as application/octet-stream.</remarks>
    public static MailContainerKind Detect(MimePart part)
    {
        var type = part.ContentType;
        if (part is TnefPart || StartsWithTnefSignature(part))
        {
            return MailContainerKind.Tnef;
        }

        if (type.IsMimeType("message", "rfc822") || type.IsMimeType("message", "global") || HasExtension(part, ".eml"))
        {
            return MailContainerKind.Email;
        }

        if (type.IsMimeType("multipart", "*"))
        {
            return MailContainerKind.Multipart;
        }

        var isSmime = type.MediaSubtype.EndsWith("pkcs7-mime", StringComparison.OrdinalIgnoreCase);
        if (!isSmime && !HasExtension(part, SignedExtension))
        {
            return MailContainerKind.None;
        }

        var isEnveloped = type.Parameters["smime-type"]?.Contains("enveloped", StringComparison.OrdinalIgnoreCase);
        return isEnveloped is true ? MailContainerKind.Encrypted : MailContainerKind.Signed;
    }

    /// <summary>Returns the body inside a container, or null if it cannot be read.</summary>
    public static MimeEntity? TryOpen(MimePart part, MailContainerKind kind, CancellationToken cancellationToken)
    {
        try
        {
            using var content = new MemoryStream();
            part.Content!.DecodeTo(content, cancellationToken);
            content.Position = 0;
            return kind switch
            {
                MailContainerKind.Email => MimeMessage.Load(content, cancellationToken).Body,
                MailContainerKind.Tnef => OpenTnef(content, cancellationToken),
                MailContainerKind.Signed => OpenSigned(part, content.ToArray(), cancellationToken),
                _ => MimeEntity.Load(content, cancellationToken),
            };
        }
        catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
        {
            // The parsers report damaged input with many exception types.
            return null;
        }
    }

    private static MimeEntity? OpenTnef(Stream content, CancellationToken cancellationToken)
    {
        using var reader = new TnefReader(content) { ComplianceLogger = new TruncationGuard() };
        using var tnef = TnefMessage.Load(reader, cancellationToken);
        var conversion = new TnefConversionOptions { GenerateCalendar = false };
        return tnef.ConvertToMime(conversion, cancellationToken).Message.Body;
    }

    /// <remarks>The signature is not verified, because the sender is authenticated by the mail provider.</remarks>
    private static MimeEntity OpenSigned(MimePart part, byte[] encoded, CancellationToken cancellationToken)
    {
        var signed = new SignedCms();
        signed.Decode(encoded);
        var content = new MemoryStream(signed.ContentInfo.Content);

        // A name such as contract.pdf.p7m is a signed file. A signed email is named smime.p7m.
        var innerName = HasExtension(part, SignedExtension) ? part.FileName![..^SignedExtension.Length] : "";
        return Path.HasExtension(innerName)
            ? new MimePart { FileName = innerName, Content = new MimeContent(content) }
            : MimeEntity.Load(content, cancellationToken);
    }

    private static bool HasExtension(MimePart part, string extension) =>
        part.FileName?.EndsWith(extension, StringComparison.OrdinalIgnoreCase) is true;

    private static bool StartsWithTnefSignature(MimePart part)
    {
        using var content = part.Content!.Open();
        var head = new byte[TnefSignature.Length];
        var length = content.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        return head.AsSpan(0, length).SequenceEqual(TnefSignature);
    }

    /// <summary>MimeKit would return what is left of an attachment as if it were the whole file.</summary>
    private sealed class TruncationGuard : ITnefComplianceLogger
    {
        public void Log(in TnefComplianceIssue issue)
        {
            if (issue.Violation is TnefComplianceViolation.TruncatedStream)
            {
                throw new InvalidDataException(issue.Description);
            }
        }
    }
}
