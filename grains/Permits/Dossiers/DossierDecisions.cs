namespace Actors.Permits;

/// <summary>
/// Decides what a command makes of a dossier, for <see cref="DossierGrain"/> and <see cref="PermitBatchWriter"/>. It
/// stores nothing, and returns the same instance if nothing changes.
/// </summary>
public sealed class DossierDecisions(AlertRules rules, WorkCalendar calendar, TimeProvider time)
{
    /// <param name="old">The stored permit, or null. For a transfer, its former holder must have ended.</param>
    internal StoredDossier Enter(string key, StoredDossier? old, EnterPermit command)
    {
        var now = time.GetUtcNow();
        var terms = (old?.Record.ListTerms() ?? []).Apply(command);
        var record = ManualPermits.Complete(ManualPermits.ToDossier(key, command.Entry).WithTerms(terms), old, now);
        var baseline = command.Baseline ?? old?.Baseline?.AfterEdit(ManualPermits.ToEntry(old.Record), command.Entry);
        var entered = StoredDossier
            .From(old, record, now)
            .WithImport(command.ImportId, command.ImportSize, old?.Record);
        return ApplyAlertRules(entered with { Baseline = baseline });
    }

    internal (StoredDossier Next, RenewalOutcome Outcome) Renew(
        StoredDossier old,
        PermitTerm term,
        Guid? importId,
        int importSize
    )
    {
        var terms = old.Record.ListTerms();
        var outcome = RenewalRules.Check(old.Record, old.WithdrawnAt is not null, term);
        var next = outcome switch
        {
            RenewalOutcome.Renewed when !terms.Contains(term) => ReplaceTerms(old, terms.Put(term))
                .WithImport(importId, importSize, old.Record, isRenewal: true),
            RenewalOutcome.Renewed when importId is null => old.CloseImports(),
            _ => old,
        };
        return (next, outcome);
    }

    /// <summary>Returns the permit as it was before its last import, or null if that import created it.</summary>
    internal StoredDossier? UndoLastImport(StoredDossier stored)
    {
        var last = stored.Imports[^1];
        if (last.Replaced is null)
        {
            return null;
        }

        var values = ManualPermits.ToDossier(stored.Record.Key, last.Replaced) with
        {
            EarlierTerms = last.EarlierTerms,
        };
        var basis = stored with
        {
            Record = last.AddedCheckCode ? stored.Record with { CheckCode = null } : stored.Record,
            Imports = stored.Imports[..^1],
            Baseline = last.IsRenewal ? stored.Baseline : last.Baseline,
        };
        var now = time.GetUtcNow();
        return ApplyAlertRules(StoredDossier.From(basis, ManualPermits.Complete(values, basis, now), now));
    }

    internal StoredDossier ReplaceTerms(StoredDossier old, ImmutableArray<PermitTerm> terms) =>
        ApplyAlertRules(StoredDossier.From(old, old.Record.WithTerms(terms), time.GetUtcNow()));

    /// <summary>Applies the alert rules at the current time.</summary>
    internal StoredDossier ApplyAlertRules(StoredDossier stored)
    {
        var now = time.GetUtcNow();
        var findings = rules.Evaluate(stored.Record, now);
        var alerts = AlertLifecycle.Update(stored.Alerts, stored.Record, findings.Codes, now);

        // A gap between two terms has begun, so the certificate must be updated to cover the next term.
        if (
            stored is { Certificate: { IsStale: false } certificate, Record.EarlierTerms.IsEmpty: false }
            && stored.NextLook <= now
        )
        {
            stored = stored with { Certificate = certificate with { IsStale = true } };
        }

        var deadline = findings.NextDeadline ?? FindNextCertificateChange(stored, now);

        // If the certificate still needs updating, keep an evaluation scheduled. That evaluation retries the update.
        var nextLook = stored.Certificate is { IsStale: true } ? stored.NextLook ?? now : deadline;
        return nextLook == stored.NextLook && alerts.SequenceEqual(stored.Alerts)
            ? stored
            : stored with
            {
                Alerts = alerts,
                NextLook = nextLook,
            };
    }

    /// <summary>Returns when a gap begins and the certificate must move on to the next term, or null.</summary>
    private DateTimeOffset? FindNextCertificateChange(StoredDossier stored, DateTimeOffset now) =>
        stored is { Certificate: not null, Permit: { } permit }
        && PermitCertificates.FindPeriod(permit, calendar.GetLocalDate(now)) is { } period
        && period.Ends < permit.Ends
            ? calendar.GetStartOfDay(period.Ends.AddDays(1))
            : null;
}
