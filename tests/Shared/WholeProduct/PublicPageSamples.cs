using Actors.Api.Https;
using Actors.Api.Meetings;
using Actors.Api.Notifications;
using Actors.Api.Pages;
using Actors.Api.Problems;

namespace Actors.ApiKit;

/// <summary>Creates every public page, with one text in all the places that people can fill.</summary>
internal sealed class PublicPageSamples(string text, Language language)
{
    public static DateTimeOffset Now { get; } = new(2030, 3, 1, 9, 0, 0, TimeSpan.Zero);

    public EntryRules Rules =>
        EntryRules.CreateDefault("UTC") with
        {
            Event = new("UTC", new DateOnly(2030, 3, 16), new DateOnly(2030, 3, 17), Venue: text, Description: text),
            Types = [new("adult", text), new("child", text)],
        };

    public IssuedTicket Ticket =>
        new(
            text,
            Rules.Event,
            new(text, text, text),
            text,
            text,
            "#c8102e",
            "QR",
            "ABCD-EFGH",
            new(Rules, Type: null, Now.AddDays(-1), Now.AddDays(30)),
            new("", "talk", Guid.AllBitsSet, "key")
        )
        {
            CanBeCancelled = true,
        };

    public EventVisit Visit
    {
        get
        {
            var settings = new SignUpSettings(IsPublished: true)
            {
                Questions = [new(text), new(text, IsRequired: true)],
            };
            var talk = new SignUpEvent("talk", text, settings, Site: "", IsActive: true, Rules.Event);
            var secret = new CertificateSecret([.. new byte[32]]);
            return new(talk, new(new("talk", text, []), Rules, secret), language, Now, "/events/talk");
        }
    }

    public SignUpInput Input => new(text, text, "child", Places: 2, [text, text], Guid.Empty, Questions: "");

    public SignUp SignUp =>
        new(
            Guid.Empty,
            "talk",
            SignUpState.Held,
            text,
            text,
            "adult",
            Places: 2,
            [new(text, text)],
            Language: null,
            Guid.Empty,
            Now,
            Now.AddHours(1)
        )
        {
            Names = [text, text],
        };

    private static EventSession Session => new(Guid.Empty, Now.AddHours(2), Now.AddHours(3));

    private List<OwnSignUp> OwnPlaces =>
        [
            new(SignUp, Session) { Outlook = new(Guid.Empty, ConfirmSignUpStatus.Booked, RepeatedPlaces: 1) },
            new(SignUp, Session) { Outlook = new(Guid.Empty, ConfirmSignUpStatus.LimitReached, RepeatedPlaces: 0) },
            new(SignUp with { State = SignUpState.Waiting }, Session) { Position = 3 },
            new(SignUp with { State = SignUpState.Offered }, Session),
            new(SignUp with { State = SignUpState.Issuing }, Session),
            new(SignUp with { State = SignUpState.Booked }, Session) { Tickets = [Ticket, Ticket] },
        ];

    public static SignUpPlaces Places =>
        new(SignUpPhase.Open, Count(type: null, free: 5), [Count("adult", free: 0), Count("child", free: 5)]);

    /// <summary>Returns the pages by the name of their component, to which a variant adds a suffix.</summary>
    public Dictionary<string, PageResult> CreateAll()
    {
        var person = new MeetingAttendee(text, IsModerator: true);
        var link = new LinkDefinition("id", MeetingRole.Agent, text, null, null, IsSingle: true, null, null, "en");
        var meeting = new MeetingDefinition("town", "id", text, [], [], [], null, null, "{}", Now, NotAfter: null);
        var news = new NotificationContent(text, text, text, null, null, null, null, [], 0, default, null, null, null);
        var revoked = Ticket with { Status = TicketStatus.Revoked, CanBeCancelled = false, CanSignUpAgain = true };
        var menu = new SessionMenu(
            [new(Session, Places)],
            new(2037, 3, 1),
            HasSlots: true,
            new(2037, 3, 2),
            IsFirst: false
        );
        var slots = new SignUpFormView(Places, CanSendMail: true, menu);
        PublicFormError[] errors = [new("name", text), new("email", text), new("type", text), new(Field: null, text)];
        return new()
        {
            [nameof(AdvicePage)] = AdvicePage.Create(language, text, text),
            [nameof(ErrorPage)] = ErrorPage.Create(language, 404, Verbatim(text)),
            [nameof(PrivacyNoticePage)] = PrivacyNoticePage.Create(language),
            [nameof(TrustPage)] = TrustPage.Create(language, "0A:1B:2C"),
            [nameof(CancelledMeetingPage)] = CancelledMeetingPage.Create(language, meeting.Name),
            [nameof(JoinConfirmationPage)] = JoinConfirmationPage.Create(language, link, meeting, TimeZoneInfo.Utc),
            [nameof(JoinForwardingPage)] = JoinForwardingPage.Create(language, $"/join?name={text}"),
            [nameof(JoinRefusalPage)] = JoinRefusalPage.Create(language, JoinRefusal.Full, $"/join?name={text}"),
            [nameof(SampleRoomPage)] = SampleRoomPage.Create(language, new(text, [person], person, false), $"/{text}"),
            [nameof(SampleDevicePage)] = SampleDevicePage.Create(language, [new("n1", news, Now, default)], $"/{text}"),
            [nameof(TicketPage)] = TicketPage.Create(language, Ticket, offersWallet: true, Now),
            [nameof(TicketPage) + "Revoked"] = TicketPage.Create(language, revoked, offersWallet: true, Now),
            [nameof(MailboxQuotaPage)] = MailboxQuotaPage.Create(language),
            [nameof(EventAdvicePage)] = EventAdvicePage.Create(Visit, text, text),
            [nameof(EventFrontPage)] = EventFrontPage.Create(Visit, new(Places, CanSendMail: true), Input, 400, errors),
            [nameof(EventFrontPage) + "Slots"] = EventFrontPage.Create(Visit, slots, Input, 400, errors),
            [nameof(ResendPage)] = ResendPage.Create(Visit, text, 400, errors),
            [nameof(TicketNamePage)] = TicketNamePage.Create(Visit, text, 400, errors),
            [nameof(SignUpSentPage)] = SignUpSentPage.Create(Visit, text, [Session], mayWait: true),
            [nameof(OwnPlacesPage)] = OwnPlacesPage.Create(Visit, Guid.Empty, OwnPlaces),
            [nameof(SignUpAnswersPage)] = SignUpAnswersPage.Create(Visit, SignUp, [text, text], 400, errors),
            [nameof(DateChangePage)] = DateChangePage.Create(
                Visit,
                day: null,
                menu,
                new([Ticket, Ticket], [Ticket], To: null),
                400,
                errors
            ),
            [nameof(DateChangedPage)] = DateChangedPage.Create(Visit, [Ticket]),
            [nameof(CancellationPage)] = CancellationPage.CreateForTicket(Visit, Ticket),
            [nameof(CancellationPage) + "Booking"] = CancellationPage.CreateForBooking(Visit, [Ticket], 400, errors),
            [nameof(CancellationResultPage)] = CancellationResultPage.Create(
                Visit,
                [(Ticket, CancelTicketStatus.CheckedIn)]
            ),
        };
    }

    private static PlaceCount Count(string? type, int free) =>
        new(type, Limit: 5, Tickets: 5 - free, Held: 0, Offered: 0, Waiting: 0, free);
}
