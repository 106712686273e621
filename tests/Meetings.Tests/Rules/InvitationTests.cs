using Actors.Organisations;

namespace Actors.Meetings.Tests.Rules;

/// <summary>Tests invitations with a real SMTP server and an independent iCalendar parser.</summary>
public sealed class InvitationTests : IDisposable
{
    private static readonly Guid s_meetingId = Guid.Parse("11111111-2222-3333-4444-555555555555");
    private static readonly DateTimeOffset s_createdAt = new(2026, 11, 20, 8, 0, 0, TimeSpan.Zero);
    private static readonly string s_meetingName = "Rendez-vous ; dossier, n° 7 — " + new string('é', 60);

    private static readonly string s_metadata =
        """{"start":"2027-03-28T01:30:00Z","duration":"45","place":"Mairie, salle 2; étage 1","prepare":["pièce d'identité","RIB"]}""";

    private readonly string _caCertificatePath = Path.GetTempFileName();
    private readonly FakeTimeProvider _time = new();

    private TestOutbox Outbox => field ??= new(_time);

    [Fact]
    public async Task Update_HasTheSameUidAHigherSequenceAndTheNewTime()
    {
        var first = (await SendAsync(CreateInvitation(s_metadata)))["appointments"]![0]!;

        var moved = CreateInvitation("""{"start":"2027-04-01T08:00:00Z"}""") with { Sequence = 1, IsUpdate = true };
        var mail = await SendAsync(moved);

        var second = mail["appointments"]![0]!;
        Assert.StartsWith("Modifié", (string)mail["subject"]!, StringComparison.Ordinal);
        Assert.Equal(
            ((string)first["uid"]!, 1, "2027-04-01T08:00:00.000Z", JoinUrl),
            ((string)second["uid"]!, (int)second["sequence"]!, (string)second["start"]!, (string)second["url"]!)
        );
    }

    [Fact]
    public async Task Invitation_ContainsAValidCalendarEvent()
    {
        var mail = await SendAsync(CreateInvitation(s_metadata) with { HostNames = "Karim" });

        Assert.Equal($"Rendez-vous\u00a0: {s_meetingName} · 28 mars, 03:30", (string)mail["subject"]!);
        var (text, html) = ((string)mail["text"]!, (string)mail["html"]!);
        Assert.All([text, html], body =>
            Assert.Contains("https://counter.example.org/bbb/visio/", body, StringComparison.Ordinal)
        );
        Assert.Contains("dimanche 28 mars 2027 à 03:30 (Europe/Paris)", text, StringComparison.Ordinal);
        Assert.Contains("pièce d'identité · RIB", text, StringComparison.Ordinal);
        Assert.Contains("Avec\u00a0: Karim", text, StringComparison.Ordinal);
        Assert.Contains("en visioconférence", text, StringComparison.Ordinal);
        Assert.Contains("Marie &lt;b&gt;", html, StringComparison.Ordinal);
        var appointments = mail["appointments"]!.AsArray();
        Assert.Equal(
            ["text/calendar", "application/ics"],
            appointments.Select(appointment => (string)appointment!["type"]!)
        );
        Assert.Equal("PUBLISH", (string)appointments[0]!["typeMethod"]!);
        Assert.All(appointments, appointment =>
        {
            Assert.Equal("PUBLISH", (string)appointment!["method"]!);
            Assert.Equal(
                ("2027-03-28T01:30:00.000Z", "2027-03-28T02:15:00.000Z"),
                ((string)appointment["start"]!, (string)appointment["end"]!)
            );
            Assert.Equal(
                (s_meetingName, "Mairie, salle 2; étage 1"),
                ((string)appointment["summary"]!, (string)appointment["location"]!)
            );
            Assert.Equal(
                ("CONFIRMED", "mailto:counter@example.org", 0),
                ((string)appointment["status"]!, (string)appointment["organizer"]!, (int)appointment["sequence"]!)
            );
            Assert.Equal("-PT15M", (string)appointment["alarm"]!);
            Assert.Contains(JoinUrl, (string)appointment["description"]!, StringComparison.Ordinal);
            Assert.Equal(JoinUrl, (string)appointment["url"]!);
        });
    }

    [Fact]
    public async Task Cancellation_CancelsTheSameCalendarEvent()
    {
        var invited = (await SendAsync(CreateInvitation(s_metadata)))["appointments"]![0]!;
        var cancelled = await SendAsync(CreateInvitation(s_metadata) with { Sequence = 1, IsCancelled = true });

        Assert.StartsWith("Annulé\u00a0: ", (string)cancelled["subject"]!, StringComparison.Ordinal);
        Assert.Contains("28 mars 2027 à 03:30", (string)cancelled["text"]!, StringComparison.Ordinal);
        Assert.DoesNotContain("https://", (string)cancelled["text"]!, StringComparison.Ordinal);
        var appointment = cancelled["appointments"]![0]!;
        Assert.NotEqual((string?)invited["location"], (string?)appointment["location"]);
        Assert.Equal(
            ((string)invited["uid"]!, "CANCEL", "CANCELLED", 1),
            (
                (string)appointment["uid"]!,
                (string)appointment["method"]!,
                (string)appointment["status"]!,
                (int)appointment["sequence"]!
            )
        );
    }

    [Fact]
    public async Task Invitation_WithoutAMeetingTime_UsesTheLinkValidityPeriodAndLanguage()
    {
        var invitation = CreateInvitation("{}");
        var mail = await SendAsync(
            invitation with
            {
                Link = invitation.Link with
                {
                    Locale = "en",
                    IsSingle = true,
                    NotBefore = s_createdAt.AddDays(3),
                    NotAfter = s_createdAt.AddDays(3).AddHours(1),
                },
            }
        );

        Assert.StartsWith("Meeting: ", (string)mail["subject"]!, StringComparison.Ordinal);
        Assert.Contains(
            "Monday 23 November 2026 at 09:00 (Europe/Paris)",
            (string)mail["text"]!,
            StringComparison.Ordinal
        );
        Assert.Contains("works only once", (string)mail["text"]!, StringComparison.Ordinal);
        Assert.Equal("2026-11-23T09:00:00.000Z", (string)mail["appointments"]![0]!["end"]!);
    }

    [Fact]
    public async Task Invitation_InGerman_HasGermanTextsAndDates()
    {
        var invitation = CreateInvitation(s_metadata);

        var mail = await SendAsync(invitation with { Link = invitation.Link with { Locale = "de" } });

        Assert.StartsWith($"Termin: {s_meetingName} · 28. März", (string)mail["subject"]!, StringComparison.Ordinal);
        Assert.Contains("Sonntag, 28. März 2027 um 03:30 Uhr", (string)mail["text"]!, StringComparison.Ordinal);
        Assert.Contains("<html lang=\"de\">", (string)mail["html"]!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invitation_WithoutATime_HasNoCalendarEvent() =>
        Assert.Empty((await SendAsync(CreateInvitation("{}")))["appointments"]!.AsArray());

    [Fact]
    public async Task Send_Repeated_SendsOneMail()
    {
        var invitations = CreateInvitationSender();
        await invitations.EnqueueAsync(CreateInvitation(s_metadata), CancellationToken.None);
        await invitations.EnqueueAsync(CreateInvitation(s_metadata), CancellationToken.None);
        await invitations.EnqueueAsync(CreateInvitation(s_metadata) with { Sequence = 1 }, CancellationToken.None);

        Assert.Equal(
            2,
            (
                await Outbox.Store.ClaimDueAsync(
                    _time.GetUtcNow(),
                    _time.GetUtcNow().AddHours(1),
                    10,
                    CancellationToken.None
                )
            ).Length
        );
    }

    public void Dispose() => File.Delete(_caCertificatePath);

    private const string JoinUrl =
        "https://counter.example.org/bbb/visio/meeting/11111111-2222-3333-4444-555555555555/join/link/1-0123456789abcdef0123456789abcdef/";

    private static Invitation CreateInvitation(string metadata) =>
        new(
            s_meetingId,
            1,
            CalendarId: "1",
            0,
            IsCancelled: false,
            new MeetingDefinition(
                "visio",
                "form-1",
                s_meetingName,
                [],
                [],
                [],
                UserFullName: null,
                AgentFullName: null,
                metadata,
                NotBefore: null,
                NotAfter: null
            ),
            new LinkDefinition(
                "marie",
                MeetingRole.User,
                "Marie <b>",
                "marie@example.org",
                User: null,
                IsSingle: false,
                NotBefore: null,
                NotAfter: null,
                "fr"
            ),
            s_createdAt,
            s_createdAt,
            JoinUrl
        );

    private InvitationSender CreateInvitationSender() =>
        new(Outbox.Queue, OrganisationProvider.Fixed(new()), Options.Create(new PublicOptions()));

    private async Task<JsonNode> SendAsync(Invitation invitation)
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        await CreateInvitationSender().EnqueueAsync(invitation, CancellationToken.None);
        var options = new MailOptions
        {
            Host = "127.0.0.1",
            Port = server.Port,
            Authority = _caCertificatePath,
            From = "Le guichet <counter@example.org>",
        };
        Assert.Equal(1, await Outbox.SendDueAsync(options));
        return await server.WaitForNextMailAsync();
    }
}
