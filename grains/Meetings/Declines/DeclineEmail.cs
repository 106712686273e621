namespace Actors.Meetings;

/// <summary>Writes the email that tells a host whether a guest can come.</summary>
internal sealed class DeclineEmail(
    StoredMeeting meeting,
    StoredLink guest,
    StoredLink host,
    OrganisationProfile organisation,
    TimeZoneInfo zone
)
{
    /// <param name="meetingNumber">The meeting's ID in console URLs.</param>
    /// <exception cref="ArgumentException">The host's email address is invalid.</exception>
    public OutgoingMail Write(string id, bool isDeclined, long meetingNumber)
    {
        var language = organisation.ChooseLanguage(host.Content.Locale);
        var texts = new InvitationTexts(language, zone);
        var name = ParticipantNames.HasOwnName(guest) ? guest.Content.Name : language.L("A guest");
        var news = isDeclined ? language.L("{name} cannot come", name) : language.L("{name} can come after all", name);
        var start = meeting.GetStartTime(zone, guest);
        var when = start is { } known ? texts.FormatTime(known) : "";
        var body = new MailBuilder(organisation, language)
            .SetBanner(meeting.Content.Name, news, when)
            .AddText(language.L("Hello {name},", host.Content.Name))
            .AddToPlainText($"{news}\n{meeting.Content.Name}\n{when}");
        if (isDeclined)
        {
            body.AddText(
                language.L("The meeting has not been cancelled. The guest can take this back until the start.")
            );
            var url = $"{host.GetSite(meeting, organisation)}/console/meetings/{meetingNumber}";
            AddCancelLink(body, language, new(language.L("Cancel meeting"), url));
        }
        else
        {
            body.AddText(
                language.L("The guest had declined, and has taken that back. The meeting goes ahead as planned.")
            );
        }

        var recipient = MailAddresses.Parse(host.Content.Email!) with { Name = host.Content.Name };
        return body.Build(id, recipient, texts.AppendStart($"{news} – {meeting.Content.Name}", start));
    }

    /// <summary>A host without a staff account is from outside, or uses single sign-on.</summary>
    private void AddCancelLink(MailBuilder body, Language language, MailLink link)
    {
        if (host.Account is null)
        {
            body.AddFootnote(language.L("To cancel it, contact the organiser, or sign in if you are staff."), link);
        }
        else
        {
            body.AddButton(link);
        }
    }
}
