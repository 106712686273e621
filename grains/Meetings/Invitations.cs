using System.Net;
using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Calendar = Ical.Net.Calendar;

namespace Actors.Meetings;

/// <summary>Queues invitation and cancellation emails for personal links.</summary>
internal sealed class Invitations(MailQueue mails, MailOptions mail, IOptions<PublicOptions> organisation)
{
    /// <summary>Durably queues an invitation or cancellation. Idempotent for each link and sequence number.</summary>
    /// <exception cref="ArgumentException">An email address is invalid.</exception>
    public ValueTask SendAsync(Invitation invitation, CancellationToken cancellationToken)
    {
        var texts = InvitationTexts.For(invitation.Person.Locale, organisation.Value.Zone);
        var organizer = mail.From is null ? null : MailAddresses.Parse(mail.From);

        // The mail queue deduplicates by ID. Including the sequence number drops retries but lets updates through.
        var created = invitation.Created.ToUnixTimeSeconds();
        var id = $"meeting-{invitation.Meeting:N}-{invitation.Link}-{created}-{invitation.Sequence}";
        var recipient = MailAddresses.Parse(invitation.Person.Email!) with { Name = invitation.Person.Name };
        return mails.EnqueueAsync(
            new OutgoingMail(id, [recipient], texts.Subject(invitation), texts.Text(invitation))
            {
                Html = texts.Html(invitation),
                Calendar = Appointment.Create(invitation, texts, organizer),
            },
            cancellationToken
        );
    }
}

/// <summary>The data for one invitation or cancellation email.</summary>
/// <param name="Link">The link's number within the meeting.</param>
/// <param name="Sequence">The revision number of the calendar event (RFC 5545, section 3.8.7.4).</param>
/// <param name="Created">When the link was created.</param>
/// <param name="At">When the invitation was requested or the link was revoked.</param>
internal sealed record Invitation(
    Guid Meeting,
    int Link,
    int Sequence,
    bool IsCancelled,
    MeetingContent Content,
    LinkContent Person,
    DateTimeOffset Created,
    DateTimeOffset At,
    string Url
);

/// <summary>
/// Builds the iCalendar attachment of an invitation. It uses PUBLISH rather than REQUEST (RFC 5546, sections 3.2.1 and
/// 3.2.2), because REQUEST solicits replies to the organizer's mailbox, which is not monitored.
/// </summary>
internal static class Appointment
{
    private const int DefaultDurationMinutes = 30;

    private static readonly TimeSpan s_alarmLeadTime = TimeSpan.FromMinutes(15);

    /// <summary>Creates the attachment, or returns null if the start time is unknown.</summary>
    public static MailCalendar? Create(Invitation invitation, InvitationTexts texts, MailParty? organizer)
    {
        if (GetTimeRange(invitation, texts.Zone) is not { } time)
        {
            return null;
        }

        var appointment = new CalendarEvent
        {
            Uid = $"{invitation.Meeting:N}-{invitation.Link}-{invitation.Created.ToUnixTimeSeconds()}@actors",
            Sequence = invitation.Sequence,
            DtStamp = ToUtc(invitation.At),
            Start = ToUtc(time.Start),
            End = ToUtc(time.End),
            Summary = invitation.Content.Name,
            Location = MeetingPlan.Parse(invitation.Content.Metadata, texts.Zone).Place ?? texts.Video,
            Status = invitation.IsCancelled ? EventStatus.Cancelled : EventStatus.Confirmed,
            Transparency = TransparencyType.Opaque,
        };
        if (organizer is not null)
        {
            appointment.Organizer = new Organizer("mailto:" + organizer.Address) { CommonName = organizer.Name };
        }

        if (!invitation.IsCancelled)
        {
            appointment.Url = new Uri(invitation.Url);
            appointment.Description = texts.Description(invitation);
            appointment.Alarms.Add(
                new Alarm
                {
                    Action = AlarmAction.Display,
                    Description = invitation.Content.Name,
                    Trigger = new Trigger(Duration.FromTimeSpanExact(-s_alarmLeadTime)),
                }
            );
        }

        var method = invitation.IsCancelled ? "CANCEL" : "PUBLISH";
        var calendar = new Calendar
        {
            Method = method,
            ProductId = "-//Actors//Meetings//EN",
            Events = { appointment },
        };
        return new MailCalendar(method, new CalendarSerializer().SerializeToString(calendar)!);
    }

    /// <summary>Returns the planned start and end, falling back to the join window. Null without a start.</summary>
    public static (DateTimeOffset Start, DateTimeOffset End)? GetTimeRange(Invitation invitation, TimeZoneInfo zone)
    {
        var plan = MeetingPlan.Parse(invitation.Content.Metadata, zone);
        if ((plan.Start ?? invitation.Person.NotBefore ?? invitation.Content.NotBefore) is not { } start)
        {
            return null;
        }

        DateTimeOffset? end = null;
        if (plan.Minutes is { } minutes)
        {
            end = start.AddMinutes(minutes);
        }
        else if (plan.Start is null)
        {
            end = invitation.Person.NotAfter ?? invitation.Content.NotAfter;
        }

        return (start, end > start ? end.Value : start.AddMinutes(DefaultDurationMinutes));
    }

    private static CalDateTime ToUtc(DateTimeOffset time) => new(time.UtcDateTime, CalDateTime.UtcTzId);
}

/// <summary>The texts of invitations and reminders, in French or English.</summary>
internal sealed class InvitationTexts
{
    private readonly bool _isFrench;

    private InvitationTexts(bool isFrench, TimeZoneInfo zone)
    {
        _isFrench = isFrench;
        Zone = zone;
    }

    public TimeZoneInfo Zone { get; }

    /// <summary>Gets the calendar location for a meeting that specifies no place.</summary>
    public string Video => _isFrench ? "Visioconférence" : "Video conference";

    /// <summary>Returns the texts for a locale. Times use the given zone, because the recipient's is unknown.</summary>
    public static InvitationTexts For(string locale, TimeZoneInfo zone) => new(locale != "en", zone);

    public string Subject(Invitation invitation)
    {
        if (invitation.IsCancelled)
        {
            return (_isFrench ? "Annulé : " : "Cancelled: ") + invitation.Content.Name;
        }

        return (_isFrench ? "Rendez-vous : " : "Meeting: ") + invitation.Content.Name;
    }

    public string Text(Invitation invitation)
    {
        var lines = string.Concat(GetParagraphs(invitation).Select(line => line + "\n\n"));
        return invitation.IsCancelled ? lines : $"{lines}{Link}\n{invitation.Url}\n\n{GetPrivacyNotice(invitation)}\n";
    }

    public string Html(Invitation invitation)
    {
        var lines = string.Concat(GetParagraphs(invitation).Select(line => $"<p>{WebUtility.HtmlEncode(line)}</p>"));
        const string button =
            "display:inline-block;padding:12px 24px;background:#0b3f46;color:#ffffff;"
            + "text-decoration:none;border-radius:8px";
        const string page = "font-family:sans-serif;font-size:16px;line-height:1.5";
        var label = _isFrench ? "Entrer dans la salle" : "Enter the room";
        var link = $"<p><a href=\"{WebUtility.HtmlEncode(invitation.Url)}\" style=\"{button}\">{label}</a></p>";
        var notice = WebUtility.HtmlEncode(GetPrivacyNotice(invitation));
        var body = invitation.IsCancelled ? lines : $"{lines}{link}<p>{notice}</p>";
        var language = _isFrench ? "fr" : "en";
        return $"<!doctype html><html lang=\"{language}\"><body style=\"{page}\">{body}</body></html>";
    }

    public string Description(Invitation invitation) => $"{Link} {invitation.Url}\n{GetPrivacyNotice(invitation)}";

    /// <summary>Returns the title and body of the push reminder that is sent shortly before the meeting.</summary>
    /// <param name="locale"><c>en</c> for English. Any other value selects French.</param>
    public static (string Summary, string Body) Reminder(
        string name,
        DateTimeOffset start,
        string locale,
        TimeZoneInfo zone
    )
    {
        var clock = TimeZoneInfo.ConvertTime(start, zone).ToString("HH:mm", CultureInfo.InvariantCulture);
        var line = new string([.. name.Where(character => !char.IsControl(character)).Take(150)]);
        return locale == "en"
            ? ($"Soon: {line}", $"Your meeting begins at {clock} ({zone.Id}). A click leads you in.")
            : ($"Bientôt : {line}", $"Votre rendez-vous commence à {clock} ({zone.Id}). Un clic vous y mène.");
    }

    private string Link => _isFrench ? "Votre lien personnel :" : "Your personal link:";

    private IEnumerable<string> GetParagraphs(Invitation invitation)
    {
        var plan = MeetingPlan.Parse(invitation.Content.Metadata, Zone);
        yield return _isFrench ? $"Bonjour {invitation.Person.Name}," : $"Hello {invitation.Person.Name},";
        if (invitation.IsCancelled)
        {
            yield return _isFrench
                ? $"le rendez-vous « {invitation.Content.Name} » n'a plus besoin de vous : "
                    + "votre lien ne mène plus nulle part."
                : $"you are not expected any more at the meeting “{invitation.Content.Name}”: "
                    + "your link leads nowhere now.";
            yield break;
        }

        yield return _isFrench
            ? $"vous êtes invité(e) au rendez-vous « {invitation.Content.Name} »."
            : $"you are invited to the meeting “{invitation.Content.Name}”.";
        if (Appointment.GetTimeRange(invitation, Zone) is { } time)
        {
            yield return FormatTime(time.Start);
        }

        if (plan.Place is not null)
        {
            yield return _isFrench ? $"Lieu : {plan.Place}" : $"Place: {plan.Place}";
        }

        if (!plan.Prepare.IsEmpty)
        {
            yield return (_isFrench ? "À préparer : " : "To have at hand: ") + string.Join(" · ", plan.Prepare);
        }
    }

    private string GetPrivacyNotice(Invitation invitation)
    {
        if (invitation.Person.IsSingle)
        {
            return _isFrench
                ? "Ce lien est à vous seul(e) et ne sert qu'une fois : ne le transmettez pas."
                : "This link is yours alone and works once: do not pass it on.";
        }

        return _isFrench
            ? "Ce lien est à vous seul(e) : ne le transmettez pas."
            : "This link is yours alone: do not pass it on.";
    }

    public string FormatTime(DateTimeOffset time)
    {
        var local = TimeZoneInfo.ConvertTime(time, Zone);
        var clock = local.ToString("HH:mm", CultureInfo.InvariantCulture);
        var day = local.Day.ToString(CultureInfo.InvariantCulture);
        var year = local.Year.ToString(CultureInfo.InvariantCulture);
        return _isFrench
            ? $"{FrenchDates.Day(local.DayOfWeek)} {day} {FrenchDates.Month(local.Month)} {year} à {clock} ({Zone.Id})"
            : local.ToString("dddd d MMMM yyyy 'at' HH:mm", CultureInfo.InvariantCulture) + $" ({Zone.Id})";
    }
}
