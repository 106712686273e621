using System.Net;

namespace Actors.Meetings;

/// <summary>The texts of invitations and reminders, in French or English.</summary>
public sealed class InvitationTexts
{
    private readonly bool _isFrench;

    private InvitationTexts(bool isFrench, TimeZoneInfo zone)
    {
        _isFrench = isFrench;
        Zone = zone;
    }

    public TimeZoneInfo Zone { get; }

    /// <summary>Gets the location shown in the calendar event when the meeting has no physical place.</summary>
    public string DefaultLocation => _isFrench ? "Visioconférence" : "Video conference";

    /// <summary>
    /// Returns the texts for a locale. Times are shown in <paramref name="zone"/>, because the recipient's time zone is
    /// unknown.
    /// </summary>
    public static InvitationTexts ForLocale(string locale, TimeZoneInfo zone) => new(locale != "en", zone);

    internal string GetSubject(Invitation invitation)
    {
        if (invitation.IsCancelled)
        {
            return (_isFrench ? "Annulé : " : "Cancelled: ") + invitation.Content.Name;
        }

        return (_isFrench ? "Rendez-vous : " : "Meeting: ") + invitation.Content.Name;
    }

    internal string GetTextBody(Invitation invitation)
    {
        var lines = string.Concat(GetParagraphs(invitation).Select(line => line + "\n\n"));
        return invitation.IsCancelled
            ? lines
            : $"{lines}{LinkLabel}\n{invitation.Url}\n\n{GetDoNotShareWarning(invitation)}\n";
    }

    internal string GetHtmlBody(Invitation invitation)
    {
        var lines = string.Concat(GetParagraphs(invitation).Select(line => $"<p>{WebUtility.HtmlEncode(line)}</p>"));
        const string button =
            "display:inline-block;padding:12px 24px;background:#0b3f46;color:#ffffff;"
            + "text-decoration:none;border-radius:8px";
        const string page = "font-family:sans-serif;font-size:16px;line-height:1.5";
        var label = _isFrench ? "Entrer dans la salle" : "Enter the room";
        var link = $"<p><a href=\"{WebUtility.HtmlEncode(invitation.Url)}\" style=\"{button}\">{label}</a></p>";
        var notice = WebUtility.HtmlEncode(GetDoNotShareWarning(invitation));
        var body = invitation.IsCancelled ? lines : $"{lines}{link}<p>{notice}</p>";
        var language = _isFrench ? "fr" : "en";
        return $"<!doctype html><html lang=\"{language}\"><body style=\"{page}\">{body}</body></html>";
    }

    internal string GetCalendarDescription(Invitation invitation) =>
        $"{LinkLabel} {invitation.Url}\n{GetDoNotShareWarning(invitation)}";

    /// <summary>Returns the title and body of the push reminder that is sent shortly before the meeting.</summary>
    /// <param name="locale"><c>en</c> for English. Any other value selects French.</param>
    internal static (string Summary, string Body) GetPushReminder(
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

    private string LinkLabel => _isFrench ? "Votre lien personnel :" : "Your personal link:";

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
        if (CalendarAttachment.GetTimeRange(invitation, Zone) is { } time)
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

    private string GetDoNotShareWarning(Invitation invitation)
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
            ? $"{FrenchDates.GetDayName(local.DayOfWeek)} {day} {FrenchDates.GetMonthName(local.Month)} {year} à {clock} ({Zone.Id})"
            : local.ToString("dddd d MMMM yyyy 'at' HH:mm", CultureInfo.InvariantCulture) + $" ({Zone.Id})";
    }
}
