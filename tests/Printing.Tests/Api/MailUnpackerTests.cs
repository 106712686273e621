using System.Security.Cryptography;
using System.Security.Cryptography.Pkcs;
using System.Security.Cryptography.X509Certificates;
using Actors.Api.Pictures;
using Actors.Api.Printing;
using MimeKit;
using SkiaSharp;

namespace Actors.Printing.Tests.Api;

public sealed class MailUnpackerTests
{
    private const string TextBody = "Content-Type: text/plain\n\nHello";

    private static readonly byte[] s_pdf = PdfBuilder.WithPageCount(1);
    private static readonly string s_ticket = Attach("application/pdf", "ticket.pdf", s_pdf);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("forwarded-eml.eml", "ticket.pdf")]
    [InlineData("iphone-inline-photo.eml", "image0.jpeg")]
    public void Unpack_Sample_FindsItsDocument(string sample, string expected) =>
        Assert.Equal(expected, Describe(Encoding.UTF8.GetString(SampleFiles.Read($"mail/{sample}"))));

    [Fact]
    public void TryOpen_WhenMemoryRunsOut_DoesNotCallTheEmailUnreadable()
    {
        using var stream = new ExhaustedStream();
        using var part = new MimePart { Content = new MimeContent(stream) };

        Assert.Throws<InsufficientMemoryException>(() =>
            MailContainers.TryOpen(part, MailContainerKind.Email, Cancellation)
        );
    }

    [Theory]
    [InlineData("forwarded twice")]
    [InlineData("eml file")]
    [InlineData("encoded message")]
    [InlineData("winmail.dat")]
    [InlineData("renamed winmail.dat")]
    [InlineData("eml file in forwarded winmail.dat")]
    [InlineData("clear signature")]
    [InlineData("opaque signature")]
    [InlineData("signed file")]
    public void Unpack_DocumentInAContainer_ReturnsItUnchanged(string container)
    {
        var email = Encoding.UTF8.GetBytes($"Subject: Ticket\n{s_ticket}");
        var winmail = WinmailBuilder.Create(("ticket.pdf", s_pdf));
        var body = container switch
        {
            "forwarded twice" => Forward(Mix(TextBody, Forward(s_ticket))),
            "eml file" => Attach("application/octet-stream", "Ticket.EML", email),
            "encoded message" => Attach("message/rfc822", "Ticket", email),
            "winmail.dat" => Attach("application/ms-tnef", "winmail.dat", winmail),
            "renamed winmail.dat" => Attach("application/octet-stream", "ATT00001.dat", winmail),
            "eml file in forwarded winmail.dat" => Forward(
                Attach("application/ms-tnef", "winmail.dat", WinmailBuilder.Create(("a.eml", email)))
            ),
            "clear signature" => Mix(s_ticket, Attach("application/pkcs7-signature", "smime.p7s", [1]))
                .Replace("multipart/mixed", "multipart/signed", StringComparison.Ordinal),
            "opaque signature" => Attach("application/pkcs7-mime; smime-type=signed-data", "smime.p7m", Sign(email)),
            _ => Attach("application/octet-stream", "ticket.pdf.p7m", Sign(s_pdf)),
        };
        using var message = Parse(Mix(TextBody, body));

        var contents = MailUnpacker.Unpack(message, Cancellation);

        Assert.Empty(contents.Omissions);
        var document = Assert.Single(contents.Documents);
        using var content = new MemoryStream();
        document.Content.DecodeTo(content, Cancellation);
        Assert.Equal("ticket.pdf", document.Name);
        Assert.Equal(s_pdf, content.ToArray());
    }

    [Fact]
    public void Unpack_FileNameInAnEightBitCodePage_IsDecoded() =>
        Assert.Equal("Отчёт.pdf", Describe(Attach("application/pdf", "=?windows-1251?B?zvL3uPIucGRm?=", s_pdf)));

    [Fact]
    public void Unpack_DocumentWithoutAName_GetsOne() =>
        Assert.Equal("document.pdf", Describe(Mix(TextBody, "Content-Type: application/pdf\n\n%PDF-1.4")));

    [Fact]
    public void Unpack_PartsThatCannotBePrinted_AreAllReported()
    {
        var tooDeep = Enumerable.Range(0, MailUnpacker.MaxDepth + 1).Aggregate(s_ticket, (inner, _) => Forward(inner));
        var email = Mix(
            Forward(TextBody),
            tooDeep,
            Attach("application/pkcs7-mime; smime-type=enveloped-data", "smime.p7m", [1]),
            Attach("application/octet-stream", "damaged.pdf.p7m", [1]),
            Attach("application/ms-tnef", "winmail.dat", [1]),
            s_ticket
        );

        Assert.Equal(
            "ticket.pdf, NoAttachment Fwd, Unreadable ticket.pdf, Encrypted smime.p7m, Unreadable damaged.pdf.p7m, "
                + "Unreadable winmail.dat",
            Describe(email)
        );
    }

    [Fact]
    public void Unpack_PgpMessage_IsReportedAsEncrypted()
    {
        var email = Mix(
            "Content-Type: application/pgp-encrypted\n\nVersion: 1",
            Attach("application/octet-stream", "encrypted.asc", [1])
        );

        Assert.Equal("Encrypted document", Describe(email.Replace("/mixed", "/encrypted", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(int.MaxValue)]
    [InlineData(1_000)]
    public void Unpack_WinmailThatIsShorterThanItDeclares_IsUnreadable(int missingBytes)
    {
        var winmail = WinmailBuilder.Create(("ticket.pdf", s_pdf));
        var lengthAt = winmail.Length - sizeof(ushort) - s_pdf.Length - sizeof(int);
        BitConverter.TryWriteBytes(winmail.AsSpan(lengthAt), Math.Max(missingBytes, missingBytes + s_pdf.Length));

        Assert.Equal("Unreadable winmail.dat", Describe(Mix(Attach("application/ms-tnef", "winmail.dat", winmail))));
    }

    [Fact]
    public void Unpack_MoreDocumentsThanAccepted_NamesTheRest()
    {
        var files = Enumerable.Range(1, 11).Select(number => Attach("application/pdf", $"{number}.pdf", s_pdf));

        Assert.EndsWith("10.pdf, TooMany 11.pdf", Describe(Mix([.. files])), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("image0.jpeg", 320, 240, "", true)]
    [InlineData("image.png", 390, 844, "width=\"390\"", true)]
    [InlineData("catalogo.jpeg", 640, 480, "width=\"100%\"", true)]
    [InlineData("image001.png", 1, 1, "", false)]
    [InlineData("image001.png", 400, 400, "", false)]
    [InlineData("image002.jpeg", 600, 120, "", false)]
    [InlineData("image003.png", 800, 800, "width=\"96\"", false)]
    [InlineData("image004.jpeg", 800, 800, "style=\"width: 96px\"", false)]
    [InlineData("town_logo.png", 800, 800, "", false)]
    public void Unpack_PictureInTheText_IsPrintedUnlessItIsDecoration(
        string name,
        int width,
        int height,
        string attributes,
        bool isPrinted
    )
    {
        using var image = Bitmaps.Create(width, height, SKColors.Black);
        var format = Path.GetExtension(name)[1..];
        var file = format is "png"
            ? Bitmaps.ToPng(image)
            : Bitmaps.Encode(image, SKEncodedImageFormat.Jpeg, quality: 75);
        var picture = Attach($"image/{format}", name, file);
        var html = $"Content-Type: text/html\n\n<img {attributes} src=\"cid:a@b\">";

        Assert.Equal(isPrinted ? name : $"Logo {name}", Describe(Mix(html, $"Content-Id: <a@b>\n{picture}")));
        // Gmail gives ordinary attachments a content ID too.
        Assert.Equal(name, Describe(Mix(TextBody, $"Content-Id: <a@b>\n{picture}")));
    }

    private static string Attach(string type, string name, byte[] content) =>
        $"Content-Type: {type}\nContent-Disposition: attachment; filename=\"{name}\"\n"
        + "Content-Transfer-Encoding: base64\n\n"
        + Convert.ToBase64String(content, Base64FormattingOptions.InsertLineBreaks);

    private static string Forward(string body) => $"Content-Type: message/rfc822\n\nSubject: Fwd\n{body}";

    private static string Mix(params string[] parts)
    {
        var boundary = $"{Guid.NewGuid():N}";
        var body = string.Concat(parts.Select(part => $"--{boundary}\n{part}\n"));
        return $"Content-Type: multipart/mixed; boundary={boundary}\n\n{body}--{boundary}--\n";
    }

    private static byte[] Sign(byte[] content)
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest("CN=Ann", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var certificate = request.CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(70)
        );
        var signed = new SignedCms(new ContentInfo(content));
        signed.ComputeSignature(new CmsSigner(certificate) { IncludeOption = X509IncludeOption.EndCertOnly });
        return signed.Encode();
    }

    private static MimeMessage Parse(string text)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
        return MimeMessage.Load(stream, Cancellation);
    }

    private static string Describe(string text)
    {
        using var message = Parse(text);
        var contents = MailUnpacker.Unpack(message, Cancellation);
        var omissions = contents.Omissions.Select(omission => $"{omission.Reason} {omission.Name}");
        return string.Join(", ", contents.Documents.Select(document => document.Name).Concat(omissions));
    }

    private sealed class ExhaustedStream : MemoryStream
    {
#pragma warning disable MA0012 // The test needs the runtime's own exception.
        public override int Read(byte[] buffer, int offset, int count) => throw new InsufficientMemoryException();
#pragma warning restore MA0012
    }
}
