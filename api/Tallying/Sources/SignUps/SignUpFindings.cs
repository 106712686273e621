namespace Actors.Api.Tallying.Sources;

/// <summary>Finds what keeps people from signing up on a published page, or from getting in afterwards.</summary>
internal sealed class SignUpFindings(Language language)
{
    public IEnumerable<ReadinessFinding> CheckDelivery(MailOptions mail, string site, bool isFailing)
    {
        if (mail.Host is null || !mail.Enabled || isFailing)
        {
            yield return Create(
                "sign_up_mail",
                language.L("Sign-up emails are not going out, so people cannot confirm their places."),
                language.L("The mail server can be tested under Settings › Email.")
            );
        }

        if (SignUpSettingsService.IsLocal(site))
        {
            yield return Create(
                "sign_up_local",
                language.L("The sign-up page and the links in its emails work only on this computer."),
                language.L("They need an address that others can reach, under Settings › Public address.")
            );
        }
    }

    /// <param name="sessions">The next sessions, if the event has any.</param>
    public IEnumerable<ReadinessFinding> CheckSettings(
        SignUpSettings settings,
        EntryRules rules,
        IReadOnlyList<EventSession> sessions,
        int? capacity
    )
    {
        var types = SignUpPageRules.GetOfferedTypes(settings, rules).ToList();
        if (settings.OpensAt >= EventHours.GetEventWindow(rules)?.Until)
        {
            yield return Create(
                "sign_up_never_opens",
                language.L("Sign-up opens only after the event."),
                language.L("Choose an earlier time.")
            );
        }

        string?[] issued = settings.Types.IsEmpty ? [null] : [.. types.Select(type => type.Id)];
        if (issued.Length == 0 || !issued.All(type => IsAdmitted(type, rules)))
        {
            yield return Create(
                "sign_up_types",
                language.L("The sign-up page offers tickets that would not get in."),
                language.L("Offer only ticket types that a zone accepts on a day of the event.")
            );
        }

        var byType = types.Count == 0 ? SignUpLimits.MaxLimit : types.Sum(type => type.Limit ?? SignUpLimits.MaxLimit);
        if (ListLimits(settings, rules, sessions).Any(limit => Math.Min(limit ?? byType, byType) > capacity))
        {
            yield return Create(
                "sign_up_over_capacity",
                language.L("More people can sign up than the capacity of {capacity}.", capacity),
                language.L("The capacity applies at the door. Only the number of places limits sign-up.")
            );
        }
    }

    /// <summary>Returns the number of places of each group of people who come at the same time.</summary>
    private static IEnumerable<int?> ListLimits(
        SignUpSettings settings,
        EntryRules rules,
        IReadOnlyList<EventSession> sessions
    )
    {
        if (rules.Event.HasSessions)
        {
            return sessions.Select(session => session.Places);
        }

        // On several days, more tickets than the capacity are normal.
        return rules.Event.EndDate > rules.Event.StartDate ? [] : [settings.Limit];
    }

    private static bool IsAdmitted(string? type, EntryRules rules) =>
        rules.Zones.Any(zone => zone.Types is null || (type is not null && zone.Types.Contains(type)))
        && !MovedRules.IsOutsideEvent(rules.FindType(type)?.Windows, rules);

    private ReadinessFinding Create(string code, string message, string reason) =>
        new(code, message, reason, new(language.L("Check the sign-up page"), Remedy.SignUpPage));
}
