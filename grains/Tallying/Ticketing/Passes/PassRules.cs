namespace Actors.Tallying.Ticketing;

/// <summary>The rules for top-ups and renewals. All methods are pure functions.</summary>
public static class PassRules
{
    /// <summary>An older extension still counts, but can no longer be undone or recognised as a repetition.</summary>
    private const int MaxExtensions = 100;

    /// <summary>The scanner page has the same interval in <c>web/src/tallying/scans/repeats.ts</c>.</summary>
    private static readonly TimeSpan s_repeatInterval = TimeSpan.FromMinutes(1);

    /// <summary>Returns whether the tickets of a type have a fixed number of entries in the main zone.</summary>
    public static bool HasBalance(EntryRules rules, string? type)
    {
        var ticket = new TicketTerms(type, ValidityStart: null, ValidityEnd: null, Revoked: false, Blocked: false);
        return rules.GetZoneFor(Zone.MainId, ticket).Max is not null;
    }

    /// <summary>Returns the balance in the main zone, or null if the ticket has no fixed number of entries.</summary>
    public static int? GetEntriesLeft(EntryRules rules, TicketTerms ticket, AdmissionState state) =>
        GetEntriesLeft(rules, ticket, state.GetVisit(Zone.MainId).Entries);

    /// <inheritdoc cref="GetEntriesLeft(EntryRules, TicketTerms, AdmissionState)"/>
    public static int? GetEntriesLeft(EntryRules rules, TicketTerms ticket, int entriesUsed) =>
        rules.GetZoneFor(Zone.MainId, ticket).Max is { } max ? Math.Max(0, max - entriesUsed) : null;

    /// <summary>Returns whether an entry would be deducted so soon after another that it may be a mistake.</summary>
    public static bool IsRepeat(EntryRules rules, TicketTerms ticket, ZoneVisit visit, Scan entry)
    {
        var terms = AdmissionRules.GetTerms(rules, ticket, entry);
        return terms.Policy == EntryPolicy.Limited
            && visit.LastEntry is { } last
            && last.Id != entry.EventId
            && entry.Time - last.Time < s_repeatInterval
            && AdmissionRules.FindFault(visit, entry with { Terms = terms }) is null;
    }

    /// <summary>Returns an upper bound of the allowances that a certificate has had.</summary>
    internal static int GetHighestLimit(EntryRulesHistory rules, Pass? pass) =>
        pass is null
            ? rules.HighestLimit
            : rules.HighestLimit
                + Math.Max(0, pass.ExtraEntries)
                + pass.Extensions.Sum(added => Math.Max(0, added.IsUndone ? added.Entries : -added.Entries));

    /// <summary>Returns the certificate after a command. If its end differs, it must be signed again.</summary>
    internal static (PassStatus Status, CertificateInfo Certificate) Apply(
        CertificateInfo certificate,
        PassCommand command,
        EntryRules rules,
        DateTimeOffset now,
        int entriesUsed
    )
    {
        var known = certificate.Pass?.Extensions.FirstOrDefault(extension => extension.Id == command.Id);
        var balance = rules.GetZoneFor(Zone.MainId, certificate.GetCurrentTerms()).Max - entriesUsed;
        var isPermit = PermitTickets.IsPermit(certificate);
        return (command.Action, known) switch
        {
            (_, null) when command.Renews && isPermit => (PassStatus.FollowsPermit, certificate),
            (PassAction.ApplyPeriod, _) when isPermit => (PassStatus.Unchanged, certificate),
            (_, null) when command.Renews && certificate.SessionId is not null => (PassStatus.InSession, certificate),
            (PassAction.ApplyPeriod, _) => ApplyPeriod(certificate, rules),
            (PassAction.Undo, null) => (PassStatus.UnknownExtension, certificate),
            (PassAction.Undo, { } extension) => Undo(certificate, extension),
            (_, null) when command.Entries < 0 && balance + command.Entries < 0 => (
                PassStatus.TooFewEntries,
                certificate
            ),
            (_, null) => Extend(certificate, command, rules, now),
            (_, { } extension) => (IsSame(extension, command) ? PassStatus.Unchanged : PassStatus.IdInUse, certificate),
        };
    }

    private static bool IsSame(PassExtension extension, PassCommand command) =>
        extension.Entries == command.Entries
        && extension.ValidityEnd.HasValue == command.Renews
        && (command.ValidityEnd is null || command.ValidityEnd == extension.ValidityEnd);

    private static (PassStatus, CertificateInfo) ApplyPeriod(CertificateInfo certificate, EntryRules rules)
    {
        if (certificate.ValidityEnd is not null || rules.FindType(certificate.Type)?.ValidFor is not { } period)
        {
            return (PassStatus.Unchanged, certificate);
        }

        var signedAt = DateTimeOffset.FromUnixTimeSeconds(certificate.Version);
        var pass = PassPeriods.Start(certificate.Pass, period, certificate.ValidityStart, rules, signedAt);
        return (PassStatus.Saved, certificate with { Pass = pass, ValidityEnd = pass.End });
    }

    private static (PassStatus, CertificateInfo) Extend(
        CertificateInfo certificate,
        PassCommand command,
        EntryRules rules,
        DateTimeOffset now
    )
    {
        var pass = certificate.Pass ?? Pass.Empty;
        var policy = rules.GetZoneFor(Zone.MainId, certificate.GetCurrentTerms()).Policy;
        if (command.Entries != 0 && policy != EntryPolicy.Limited)
        {
            return (PassStatus.NotCounted, certificate);
        }

        if (pass.ExtraEntries + command.Entries > Pass.MaxExtraEntries)
        {
            return (PassStatus.TooManyEntries, certificate);
        }

        var extension = new PassExtension(command.Id, now, command.Entries);
        if (command.Renews)
        {
            var end = command.ValidityEnd ?? PassPeriods.FindRenewedEnd(certificate, rules, now);
            if (!AddsTime(certificate, end, rules, now))
            {
                return (PassStatus.NotLonger, certificate);
            }

            extension = extension with { ValidityEnd = end, PreviousEnd = certificate.ValidityEnd };
            pass = pass with { End = end, StatedEnd = pass.End is null ? certificate.ValidityEnd : pass.StatedEnd };
        }

        pass = pass with
        {
            Extensions = [.. pass.Extensions.TakeLast(MaxExtensions - 1), extension],
            ExtraEntries = pass.ExtraEntries + command.Entries,
        };
        return (
            PassStatus.Saved,
            certificate with
            {
                Pass = pass,
                ValidityEnd = extension.ValidityEnd ?? certificate.ValidityEnd,
            }
        );
    }

    private static bool AddsTime(CertificateInfo certificate, DateTimeOffset? end, EntryRules rules, DateTimeOffset now)
    {
        var from = certificate.ValidityEnd < now ? now : certificate.ValidityEnd;
        var windows = rules.FindType(certificate.Type)?.Windows;
        return end > from && (windows is null || windows.Any(window => window.Until > from && window.From < end));
    }

    private static (PassStatus, CertificateInfo) Undo(CertificateInfo certificate, PassExtension extension)
    {
        if (extension.IsUndone)
        {
            return (PassStatus.Unchanged, certificate);
        }

        // An end that staff state replaces that of the pass, so it is kept even if it is the renewal's again.
        if (extension.ValidityEnd is { } end && (end != certificate.ValidityEnd || end != certificate.Pass!.End))
        {
            return (PassStatus.Superseded, certificate);
        }

        var pass = certificate.Pass!;
        pass = pass with
        {
            Extensions = pass.Extensions.Replace(extension, extension with { IsUndone = true }),
            ExtraEntries = pass.ExtraEntries - extension.Entries,
            End = extension.PreviousEnd ?? pass.End,
        };
        return (
            PassStatus.Saved,
            certificate with
            {
                Pass = pass,
                ValidityEnd = extension.PreviousEnd ?? certificate.ValidityEnd,
            }
        );
    }
}
