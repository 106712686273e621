using System.Net;
using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Calendar = Ical.Net.Calendar;

namespace Actors.Meetings;

internal sealed class Invitations(MailQueue mails, MailOptions mail, IOptions<PublicOptions> organisation)
{
    /// <summary>Puts an invitation, or its end, into the mail; durable when it returns. The same sequence of the same link goes once.</summary>
    /// <exception cref="ArgumentException">An address that no mail server would take.</exception>
    public ValueTask SendAsync(Invitation invitation, CancellationToken cancellationToken)
    {
        var texts = InvitationTexts.For(invitation.Person.Locale, organisation.Value.Zone);
        var organizer = mail.From is null ? null : MailAddresses.Parse(mail.From);
        // what it says has a number, so that the same is never sent twice and a later one is not taken for it
        var id =
            $"meeting-{invitation.Meeting:N}-{invitation.Link}-{invitation.Created.ToUnixTimeSeconds()}-{invitation.Sequence}";
        var recipient = MailAddresses.Parse(invitation.Person.Email!) with { Name = invitation.Person.Name };
        return mails.EnqueueAsync(
            new OutgoingMail(id, [recipient], texts.Subject(invitation), texts.Text(invitation))
            {
                Html = texts.Html(invitation),
                Calendar = Appointment.Of(invitation, texts, organizer),
            },
            cancellationToken
        );
    }
}

/// <param name="Sequence">How often what it says has changed (RFC 5545, section 3.8.7.4).</param>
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
/// The appointment of an invitation. PUBLISH and not REQUEST (RFC 5546, sections 3.2.1 and 3.2.2): a request asks for an
/// answer to an organizer's mailbox, which nobody reads here.
/// </summary>
internal static class Appointment
{
    private static readonly TimeSpan Reminder = TimeSpan.FromMinutes(15);

    /// <summary>The appointment, or null where nobody said when the meeting is.</summary>
    public static MailCalendar? Of(Invitation invitation, InvitationTexts texts, MailParty? organizer)
    {
        if (TimeOf(invitation, texts.Zone) is not { } time)
        {
            return null;
        }

        var appointment = new CalendarEvent
        {
            Uid = $"{invitation.Meeting:N}-{invitation.Link}-{invitation.Created.ToUnixTimeSeconds()}@actors",
            Sequence = invitation.Sequence,
            DtStamp = Utc(invitation.At),
            Start = Utc(time.Start),
            End = Utc(time.End),
            Summary = invitation.Content.Name,
            Location = MeetingPlan.Of(invitation.Content.Metadata, texts.Zone).Place ?? texts.Video,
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
                    Trigger = new Trigger(Duration.FromTimeSpanExact(-Reminder)),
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

    /// <summary>The meeting's beginning and length, or else the window of the link.</summary>
    public static (DateTimeOffset Start, DateTimeOffset End)? TimeOf(Invitation invitation, TimeZoneInfo zone)
    {
        var plan = MeetingPlan.Of(invitation.Content.Metadata, zone);
        if ((plan.Start ?? invitation.Person.NotBefore ?? invitation.Content.NotBefore) is not { } start)
        {
            return null;
        }

        var end =
            plan.Minutes is { } minutes ? start.AddMinutes(minutes)
            : plan.Start is null ? invitation.Person.NotAfter ?? invitation.Content.NotAfter
            : null;
        return (start, end > start ? end.Value : start.AddMinutes(30));
    }

    private static CalDateTime Utc(DateTimeOffset time) => new(time.UtcDateTime, CalDateTime.UtcTzId);
}

/// <summary>What invitations say, in French or English.</summary>
internal sealed class InvitationTexts
{
    private readonly bool _isFrench;

    private InvitationTexts(bool isFrench, TimeZoneInfo zone) => (_isFrench, Zone) = (isFrench, zone);

    public TimeZoneInfo Zone { get; }

    /// <summary>Where a meeting takes place that names no place.</summary>
    public string Video => _isFrench ? "Visioconférence" : "Video conference";

    /// <summary>The texts in a language; times are those of a zone, since a mail cannot know where it is read.</summary>
    public static InvitationTexts For(string locale, TimeZoneInfo zone) => new(locale != "en", zone);

    public string Subject(Invitation invitation) =>
        (
            invitation.IsCancelled
                ? _isFrench
                    ? "Annulé : "
                    : "Cancelled: "
                : _isFrench
                    ? "Rendez-vous : "
                    : "Meeting: "
        ) + invitation.Content.Name;

    public string Text(Invitation invitation)
    {
        var lines = string.Concat(Lines(invitation).Select(line => line + "\n\n"));
        return invitation.IsCancelled ? lines : $"{lines}{Link}\n{invitation.Url}\n\n{Private(invitation)}\n";
    }

    public string Html(Invitation invitation)
    {
        var lines = string.Concat(Lines(invitation).Select(line => $"<p>{WebUtility.HtmlEncode(line)}</p>"));
        const string button =
            "display:inline-block;padding:12px 24px;background:#0b3f46;color:#ffffff;text-decoration:none;border-radius:8px";
        var link =
            $"<p><a href=\"{WebUtility.HtmlEncode(invitation.Url)}\" style=\"{button}\">{(_isFrench ? "Entrer dans la salle" : "Enter the room")}</a></p>";
        var body = invitation.IsCancelled ? lines : $"{lines}{link}<p>{WebUtility.HtmlEncode(Private(invitation))}</p>";
        return $"<!doctype html><html lang=\"{(_isFrench ? "fr" : "en")}\"><body style=\"font-family:sans-serif;font-size:16px;line-height:1.5\">{body}</body></html>";
    }

    public string Description(Invitation invitation) => $"{Link} {invitation.Url}\n{Private(invitation)}";

    /// <summary>What a notification says shortly before the meeting: its title and its text.</summary>
    /// <param name="locale"><c>en</c>, or else French.</param>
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

    private IEnumerable<string> Lines(Invitation invitation)
    {
        var plan = MeetingPlan.Of(invitation.Content.Metadata, Zone);
        yield return _isFrench ? $"Bonjour {invitation.Person.Name}," : $"Hello {invitation.Person.Name},";
        if (invitation.IsCancelled)
        {
            yield return _isFrench
                ? $"le rendez-vous « {invitation.Content.Name} » n'a plus besoin de vous : votre lien ne mène plus nulle part."
                : $"you are not expected any more at the meeting “{invitation.Content.Name}”: your link leads nowhere now.";
            yield break;
        }

        yield return _isFrench
            ? $"vous êtes invité(e) au rendez-vous « {invitation.Content.Name} »."
            : $"you are invited to the meeting “{invitation.Content.Name}”.";
        if (Appointment.TimeOf(invitation, Zone) is { } time)
        {
            yield return When(time.Start);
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

    private string Private(Invitation invitation) =>
        invitation.Person.IsSingle
            ? _isFrench
                ? "Ce lien est à vous seul(e) et ne sert qu'une fois : ne le transmettez pas."
                : "This link is yours alone and works once: do not pass it on."
            : _isFrench
                ? "Ce lien est à vous seul(e) : ne le transmettez pas."
                : "This link is yours alone: do not pass it on.";

    public string When(DateTimeOffset time)
    {
        var local = TimeZoneInfo.ConvertTime(time, Zone);
        var clock = local.ToString("HH:mm", CultureInfo.InvariantCulture);
        return _isFrench
            ? $"{FrenchDates.Day(local.DayOfWeek)} {local.Day.ToString(CultureInfo.InvariantCulture)} {FrenchDates.Month(local.Month)} {local.Year.ToString(CultureInfo.InvariantCulture)} à {clock} ({Zone.Id})"
            : local.ToString("dddd d MMMM yyyy 'at' HH:mm", CultureInfo.InvariantCulture) + $" ({Zone.Id})";
    }
}
