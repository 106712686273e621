using System.IO.Compression;
using System.Text.Json.Serialization;
using Actors.Api.Branding;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Writes a ticket as a pass for Apple Wallet: a ZIP file with a signed manifest.</summary>
/// <remarks>The format is described at https://developer.apple.com/documentation/walletpasses.</remarks>
internal sealed class WalletFile(
    WalletOptions options,
    OrganisationProvider organisations,
    BrandImages images,
    TimeProvider time
) : IDisposable
{
    public const string ContentType = "application/vnd.apple.pkpass";

    private const int IconSize = 29;
    private const int LogoWidth = 160;
    private const int LogoHeight = 50;

    private static readonly JsonSerializerOptions s_json = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private readonly WalletSigner? _signer = WalletSigner.Load(options);

    /// <summary>When the signing certificate expires, or null if there is none.</summary>
    public DateTimeOffset? CertificateExpiresAt => _signer?.ExpiresAt;

    /// <summary>Whether passes can be signed. Phones reject a pass that an expired certificate has signed.</summary>
    public bool IsOffered => time.GetUtcNow() < CertificateExpiresAt;

    public void Dispose() => _signer?.Dispose();

    /// <summary>Returns the pass, or null if passes are not offered.</summary>
    public byte[]? Write(IssuedTicket ticket, Language language)
    {
        if (_signer is null || !IsOffered)
        {
            return null;
        }

        var files = new Dictionary<string, byte[]>
        {
            ["pass.json"] = JsonSerializer.SerializeToUtf8Bytes(Describe(ticket, _signer, language), s_json),
        };
        for (var scale = 1; scale <= 3; scale++)
        {
            var suffix = scale == 1 ? "" : $"@{scale}x";
            files[$"icon{suffix}.png"] = images.GetIcon(scale * IconSize);
            if (organisations.Logo is not null)
            {
                files[$"logo{suffix}.png"] = images.GetLogo(scale * LogoWidth, scale * LogoHeight);
            }
        }

        var manifest = JsonSerializer.SerializeToUtf8Bytes(
            files.ToDictionary(file => file.Key, file => Hash(file.Value))
        );
        files["manifest.json"] = manifest;
        files["signature"] = _signer.Sign(manifest, time.GetUtcNow());
        return Zip(files);
    }

#pragma warning disable CA5350 // The pass format prescribes SHA-1 for the manifest.
    private static string Hash(byte[] content) => Convert.ToHexStringLower(SHA1.HashData(content));
#pragma warning restore CA5350

    private static byte[] Zip(Dictionary<string, byte[]> files)
    {
        using var output = new MemoryStream();
        using (var archive = new ZipArchive(output, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, content) in files)
            {
                using var entry = archive.CreateEntry(name).Open();
                entry.Write(content);
            }
        }

        return output.ToArray();
    }

    private static string FormatColour(string colour) =>
        $"rgb({string.Join(", ", Convert.FromHexString(colour.AsSpan(1)))})";

    private static object[] CreateFields(params (string Key, string Label, string Value)[] fields) =>
        [
            .. fields
                .Where(item => item.Value.Length > 0)
                .Select(item => new
                {
                    key = item.Key,
                    label = item.Label,
                    value = item.Value,
                }),
        ];

    private object Describe(IssuedTicket ticket, WalletSigner signer, Language language)
    {
        var organisation = organisations.Current;
        var kind = ticket.IsSample ? IssuedTicket.GetSampleNotice(language) : language.L("Your ticket");
        var links = MailLayout
            .ListLinks(organisation, language, ticket.Links.Privacy)
            .Select((link, index) => ($"link-{index}", link.Label, link.Url));
        var barcode = new
        {
            format = "PKBarcodeFormatQR",
            message = ticket.QrText,
            messageEncoding = "iso-8859-1",
            altText = ticket.Code,
        };
        return new
        {
            formatVersion = 1,
            passTypeIdentifier = signer.PassTypeId,
            teamIdentifier = signer.TeamId,
            serialNumber = ticket.PublicId,
            organizationName = organisation.Name,
            description = ticket.EventName,
            logoText = organisation.Name,
            backgroundColor = FormatColour(organisation.Palette.Deep),
            foregroundColor = FormatColour("#ffffff"),
            labelColor = FormatColour("#ffffff"),
            relevantDate = Times.Format(ticket.Times.Periods.FirstOrDefault()?.Start),
            barcodes = new[] { barcode },
            eventTicket = new
            {
                primaryFields = CreateFields(("event", kind, ticket.EventName)),
                secondaryFields = CreateFields(
                    ("attendee", ticket.GetNameLabel(language), ticket.Name.Full),
                    ("type", language.L("Ticket type"), ticket.TypeName)
                ),
                auxiliaryFields = CreateFields(
                    ("dates", language.P("on a ticket", "When"), ticket.FormatDates(language)),
                    ("place", language.P("on a ticket", "Where"), ticket.Venue)
                ),
                backFields = CreateFields([
                    ("validity", language.L("Your ticket"), ticket.DescribeValidity(language)),
                    ("times", language.P("on a ticket", "When"), ticket.FormatDates(language)),
                    ("description", ticket.EventName, ticket.Description),
                    .. links,
                ]),
            },
        };
    }
}
