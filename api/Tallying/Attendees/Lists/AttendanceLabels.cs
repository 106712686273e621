namespace Actors.Api.Tallying.Attendees;

/// <summary>Localised labels shared by the console and the attendance export.</summary>
internal static class AttendanceLabels
{
    public static string GetFieldLabel(string key, Language language) =>
        key switch
        {
            HolderKeys.Name => language.Translate(AttendanceHeaders.Name),
            HolderKeys.Email => language.L("Email"),
            _ when TicketKeys.IsReference(key) => language.L("Ticket number"),
            HolderKeys.GivenName => language.L("First name"),
            HolderKeys.Surname => language.L("Last name"),
            HolderKeys.LatinName => language.L("Name in Latin letters"),
            HolderKeys.Company => language.L("Company"),
            TicketKeys.Category => language.P("attendee field", "Category"),
            _ => key,
        };

    /// <summary>Returns the label of a ticket's field. The keys of a permit's ticket are French everywhere.</summary>
    public static string GetFieldLabel(CertificateInfo ticket, string key, Language language) =>
        (PermitTickets.IsPermit(ticket), key) switch
        {
            (true, PermitTickets.NumberKey) => language.L("Permit number"),
            (true, PermitTickets.FirstNameKey) => language.L("First name"),
            (true, PermitTickets.LastNameKey) => language.L("Last name"),
            (true, PermitTickets.BirthDateKey) => language.L("Date of birth"),
            _ => GetFieldLabel(key, language),
        };

    /// <summary>Returns a field's header in exports. Spreadsheets match these words, so do not reword them.</summary>
    public static string GetExportedFieldLabel(string key, Language language) =>
        key switch
        {
            HolderKeys.GivenName => language.P("export column of attendees", "Given name"),
            HolderKeys.Surname => language.P("export column of attendees", "Surname"),
            _ => GetFieldLabel(key, language),
        };

    /// <summary>Returns an attendee's name. A ticket without a name is listed under its masked UUID.</summary>
    public static string GetNameLabel(Guid certificate, string name, Language language, bool isErased)
    {
        if (isErased)
        {
            return language.L("Erased attendee");
        }

        return name == new MaskedUuid(certificate).ToString()
            ? language.TranslatePlain(Translatable("No name ({id})", name))
            : name;
    }

    public static string GetStatusLabel(string status, Language language) =>
        status switch
        {
            AttendeeStatuses.Expected => language.P("attendee status", "Not arrived"),
            AttendeeStatuses.Left or PresenceStates.CheckedOut => language.P("attendee status", "Checked out"),
            AttendeeStatuses.Inside or PresenceStates.Present => language.P("attendee status", "Present"),
            PresenceStates.NotCheckedOut => language.P("attendee status", "Not checked out"),
            PresenceStates.NoExitRecorded => language.P("attendee status", "No exit recorded"),
            AttendeeStatuses.Blocked => language.P("attendee status", "Blocked"),
            _ => language.P("attendee status", "Ticket revoked"),
        };

    /// <summary>Returns a status as exports write it. Spreadsheets match these words, so do not reword them.</summary>
    public static string GetExportedStatus(string status, Language language) =>
        status switch
        {
            AttendeeStatuses.Expected => language.P("attendee status", "Expected"),
            AttendeeStatuses.Inside => language.P("attendee status", "Inside"),
            AttendeeStatuses.Left => language.P("attendee status", "Left"),
            AttendeeStatuses.Blocked => language.P("attendee status", "Blocked"),
            _ => language.P("attendee status", "Ticket revoked"),
        };

    /// <param name="filter">One of <see cref="PassFilters"/>.</param>
    public static string GetPassFilterLabel(string filter, Language language) =>
        filter == PassFilters.Expired
            ? language.L("Expired passes")
            : language.L("Passes that expire within {days} days", ExpiryReminderRules.LeadDays);
}
