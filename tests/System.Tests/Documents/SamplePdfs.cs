using Actors.Api.Branding;
using Actors.Api.Pdf;
using Actors.Api.Permits;
using Actors.Api.Pictures;
using Actors.Organisations;
using SkiaSharp;

namespace Actors.SystemTests.Documents;

/// <summary>Writes each kind of document with names in many scripts.</summary>
internal sealed class SamplePdfs(Language language)
{
    private const string EventName = "Fête <R&D> 2027";

    private static readonly FontLibrary s_fonts = new(new FontOptions());
    private static readonly DateOnly s_day = new(2027, 3, 3);
    private static readonly EntryRules s_rules = EntryRules.CreateDefault("Europe/Paris") with
    {
        Event = new EventDetails("Europe/Paris", s_day, s_day, "Salle 2 (est)", new(9, 0), new(17, 30)),
    };

    private static readonly OrganisationProvider s_organisations = CreateOrganisation();
    private static readonly BrandImages s_images = new(s_organisations);

    /// <summary>No font has the last character of the last name.</summary>
    public static IReadOnlyList<string> Names { get; } =
    ["صلاح بن عبد الله", "שרה כהן", "Ольга Чайковская", "山田花子", "प्रिया शर्मा", "สมชาย", "Zoé \U0010FFF0"];

    public byte[] WriteTickets(int count) =>
        new TicketPdf(s_fonts, s_organisations, s_images).Write([.. RepeatNames(count).Select(CreateTicket)], language);

    public byte[] WriteAttestation() =>
        new AttestationPdf(s_fonts, s_organisations, s_images).Write(
            new Attestation(Names[0], [new(s_day)], s_day),
            CreateTicket(Names[0]),
            language
        );

    public byte[] WriteRoll(int count)
    {
        var filter = new RollFilter(s_rules, s_rules.Zones[0], DateTimeOffset.UnixEpoch, Sessions: []);
        var lines = RepeatNames(count).Select(CreateLine).ToList();
        using var pdf = new RollPdf(s_fonts, new PrintedRoll(EventName, filter, ["seat"], lines, language));
        return pdf.Write(CancellationToken.None);
    }

    public byte[] WritePermit()
    {
        var permit = new PermitResponse(
            "1",
            Number: 1,
            "Ada",
            Names[0],
            BirthDate: null,
            s_day,
            s_day,
            Terms: [new(s_day, s_day)],
            Merged: [],
            "Market stall",
            Siret: null,
            Reference: null,
            Fields: [],
            Details: new Dictionary<string, string>(),
            Status: default,
            WithdrawnAt: null,
            IsManual: true,
            IsSample: false,
            IsCertificateStale: false,
            "1234-ABCD",
            "https://example.org/check#1"
        );
        return new PermitHandoutPdf(s_fonts, s_organisations).Write(permit, [new("Zone", "B")], language);
    }

    private static OrganisationProvider CreateOrganisation()
    {
        using var image = Bitmaps.Create(80, 40, new SKColor(200, 60, 40));
        var logo = OrganisationLogo.FromPng(Bitmaps.ToPng(image));
        return OrganisationProvider.Fixed(new OrganisationProfile { Name = "Ville de Sète" }, logo);
    }

    private static IEnumerable<string> RepeatNames(int count) =>
        Enumerable.Range(0, count).Select(index => Names[index % Names.Count]);

    private static IssuedTicket CreateTicket(string name) =>
        new(
            EventName,
            s_rules.Event,
            new PersonName("", "", name),
            Company: "",
            "Standard",
            TypeColour: null,
            QrText: "sample",
            "1234-ABCD",
            new TicketValidity(s_rules, Type: null, Start: null, End: null),
            new TicketLinks("https://example.org", "fete", Guid.NewGuid(), "key")
        );

    private static PrintedRollLine CreateLine(string name)
    {
        var attendee = new AttendeeLine(
            Guid.NewGuid(),
            name,
            Email: null,
            Reference: null,
            AttendeeStatuses.Inside,
            FirstEntry: null,
            Gate: null,
            Type: null,
            Blocked: false,
            WalkInReaderName: null,
            Erased: false,
            Revoked: false
        )
        {
            RollState = RollStates.Present,
        };
        return new PrintedRollLine(attendee, new PersonName("", "", name), ["A 12"]);
    }
}
