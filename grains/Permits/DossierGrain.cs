using Actors.Tallying;
using Actors.Webhooks;
using Orleans.Storage;

namespace Actors.Permits;

/// <summary>A dossier. What it holds is a row, written with its alerts and its permit; the grain is the only one who writes it.</summary>
internal sealed partial class DossierGrain(
    DossierStore dossiers,
    AlertRules rules,
    WorkCalendar calendar,
    IPermitMails mails,
    PermitInstruments instruments,
    TimeProvider time,
    ILogger<DossierGrain> log
) : Grain, IDossierGrain, IMayBeEmpty
{
    private const int Retries = 3;
    private static readonly TimeSpan CertificateRetry = TimeSpan.FromMinutes(1);

    private StoredDossier? _dossier;

    private string Key => this.GetId();

    bool IMayBeEmpty.IsEmpty => _dossier is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken) =>
        _dossier = await dossiers.ReadAsync(Key, cancellationToken);

    public async Task<SaveDossierStatus> SaveAsync(Dossier record, bool isBulk)
    {
        var status = SaveDossierStatus.Unchanged;
        await StoreAsync(old =>
        {
            status =
                old is null ? SaveDossierStatus.Saved
                : old.Record.UpdatedAt > record.UpdatedAt ? SaveDossierStatus.Outdated
                : DossierCodec.AreSame(old.Record, record) ? SaveDossierStatus.Unchanged
                : SaveDossierStatus.Saved;
            return status is SaveDossierStatus.Saved
                ? Judge(
                    new StoredDossier(
                        record,
                        Version: 0,
                        time.GetUtcNow(),
                        NextLook: null,
                        old?.Certificate is { } certificate ? certificate with { IsStale = true } : null,
                        old?.Alerts ?? [],
                        PermitRules.Of(record)
                    )
                )
                : old;
        });
        instruments.Dossiers.Count(status.ToString());
        if (status is SaveDossierStatus.Saved)
        {
            await KeepCertificateAsync();
        }

        if (isBulk)
        {
            // of a million that come at once none is asked for soon
            DeactivateOnIdle();
        }

        return status;
    }

    public async Task<bool> DeleteAsync()
    {
        var existed = _dossier is not null;
        while (_dossier is { } old)
        {
            if (old.Certificate is { } certificate)
            {
                await RevokeAsync(certificate);
            }

            // a certificate that was issued meanwhile has to be revoked first
            await ChangeAsync(now => now.Certificate == old.Certificate ? null : now);
        }

        DeactivateOnIdle();
        return existed;
    }

    public Task<DossierInfo?> GetAsync() =>
        Task.FromResult(
            _dossier is { } found
                ? new DossierInfo(found.Record, found.Alerts, found.SavedAt, found.NextLook, found.Certificate)
                : null
        );

    public async Task<bool> WakeAsync()
    {
        var before = _dossier;
        await ChangeAsync(Judge);
        var isChanged = !ReferenceEquals(before, _dossier);
        await KeepCertificateAsync();

        // many are woken at once, and few asked for afterwards
        DeactivateOnIdle();
        return isChanged;
    }

    public async Task<PermitAlert?> ChangeAlertAsync(ChangeAlert change)
    {
        var now = time.GetUtcNow();
        await ChangeAsync(change.Code, alert => alert with { HandledAt = change.IsHandled switch
                {
                    true => alert.HandledAt ?? now,
                    false => null,
                    _ => alert.HandledAt,
                }, HandledBy = change.IsHandled switch
                {
                    true => alert.HandledBy ?? change.By,
                    false => null,
                    _ => alert.HandledBy,
                }, Comment = change.Comment switch
                {
                    null => alert.Comment,
                    "" => null,
                    var text => text,
                }, SnoozedUntil = change.SnoozedUntil switch
                {
                    null => alert.SnoozedUntil,
                    { } until when until <= now => null,
                    var until => until,
                } });
        return Find(change.Code);
    }

    public async Task<bool> ForgetAlertsAsync()
    {
        var hadAny = _dossier is { Alerts.IsEmpty: false };
        await ChangeAsync(old => old.Alerts.IsEmpty ? old : old with { Alerts = [] });
        return hadAny;
    }

    public async Task<AlertMail> MailAlertAsync(AlertCode code)
    {
        if (_dossier is { } found && Find(code) is { Mail: AlertMail.ToSend, ClosedAt: null } alert)
        {
            // the mail has an id of its own: sent again after a crash it goes out once
            var isSent =
                AlertBook.IsInTime(alert.ProcessedAt, time.GetUtcNow())
                && await mails.SendAlertAsync(found.Record, alert, CancellationToken.None);
            var mail = isSent ? AlertMail.Sent : AlertMail.Blocked;
            await ChangeAsync(code, now =>
                now.OpenedAt == alert.OpenedAt ? now with { Mail = mail, MailAt = time.GetUtcNow() } : now
            );
        }

        return Find(code)?.Mail ?? AlertMail.None;
    }

    public async Task<IssueOutcome> IssueAsync(string campaign)
    {
        if (_dossier is not { } found)
        {
            return new(IssueStatus.UnknownDossier, Certificate: null);
        }

        if (ValidPermit(found) is not { } permit)
        {
            return new(IssueStatus.NotValid, Certificate: null);
        }

        var certificate = found.Certificate;
        if (certificate?.Campaign != campaign)
        {
            if (certificate is not null)
            {
                await RevokeAsync(certificate);
            }

            // written before it is made: whatever happens in between, the certificate can be found and revoked
            certificate = new DossierCertificate(Guid.NewGuid(), campaign, IsStale: false);
            await ChangeAsync(old => old with { Certificate = certificate });
        }

        var status = await SignAsync(certificate, permit);
        if (status is SaveCertificateStatus.Saved)
        {
            return new(IssueStatus.Issued, certificate);
        }

        await ChangeAsync(old => old with { Certificate = null });
        // the staff withdrew it by itself: who asks again wants a new one
        return status is SaveCertificateStatus.Revoked
            ? await IssueAsync(campaign)
            : new(IssueStatus.UnknownCampaign, Certificate: null);
    }

    /// <summary>Has the certificate say what the dossier says now; what fails is tried again when the dossier is looked at.</summary>
    private async Task KeepCertificateAsync()
    {
        if (_dossier is not { Certificate: { IsStale: true } certificate } found)
        {
            return;
        }

        try
        {
            DossierCertificate? kept = null;
            if (ValidPermit(found) is not { } permit)
            {
                await RevokeAsync(certificate);
            }
            else if (await SignAsync(certificate, permit) is SaveCertificateStatus.Saved)
            {
                kept = certificate with { IsStale = false };
            }

            await ChangeAsync(old => Judge(old with { Certificate = kept, NextLook = null }));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            LogCertificateStale(failure, Key);
            await ChangeAsync(old => old with { NextLook = time.GetUtcNow() + CertificateRetry });
        }
    }

    private Permit? ValidPermit(StoredDossier found) =>
        found.Permit is { } permit && (permit.IsIntroduction || permit.Ends >= calendar.DayOf(time.GetUtcNow()))
            ? permit
            : null;

    private async Task<SaveCertificateStatus> SignAsync(DossierCertificate certificate, Permit permit)
    {
        ImmutableArray<TextPair> data =
        [
            new("Autorisation", $"{permit.Number}"),
            new("Prénom", permit.FirstName),
            new("Nom", permit.LastName),
            new("Naissance", $"{permit.BirthDate:dd/MM/yyyy}"),
        ];
        var command = new SaveCertificate(
            certificate.Campaign,
            data,
            [new("dossier", permit.Key)],
            permit.Starts is { } starts ? calendar.StartOf(starts) : null,
            permit.Ends is { } ends ? calendar.StartOf(ends.AddDays(1)) : null
        );
        return (await GrainFactory.GetCertificateGrain(certificate.Id).SaveAsync(command)).Status;
    }

    private Task<CertificateInfo?> RevokeAsync(DossierCertificate certificate) =>
        GrainFactory.GetCertificateGrain(certificate.Id).RevokeAsync(certificate.Campaign);

    /// <summary>What follows from the record and the time; the same object when nothing is different.</summary>
    private StoredDossier Judge(StoredDossier found)
    {
        var now = time.GetUtcNow();
        var findings = rules.Judge(found.Record, now);
        var alerts = AlertBook.Update(found.Alerts, found.Record, findings.Codes, now);
        // until the certificate says what the dossier says, somebody has to look
        var nextLook = found.Certificate is { IsStale: true } ? found.NextLook ?? now : findings.NextLook;
        return nextLook == found.NextLook && alerts.SequenceEqual(found.Alerts)
            ? found
            : found with
            {
                Alerts = alerts,
                NextLook = nextLook,
            };
    }

    private PermitAlert? Find(AlertCode code) => _dossier?.Alerts.FirstOrDefault(alert => alert.Code == code);

    private Task ChangeAsync(AlertCode code, Func<PermitAlert, PermitAlert> change) =>
        ChangeAsync(old =>
            old.Alerts.FirstOrDefault(alert => alert.Code == code) is { } alert
            && change(alert) is var changed
            && changed != alert
                ? old with
                {
                    Alerts = old.Alerts.Replace(alert, changed),
                }
                : old
        );

    private Task ChangeAsync(Func<StoredDossier, StoredDossier?> change) =>
        StoreAsync(old => old is null ? null : change(old));

    /// <summary>Writes what a function makes of the dossier, unless that is the same; null deletes it. Again when another activation was faster.</summary>
    private async Task StoreAsync(Func<StoredDossier?, StoredDossier?> change)
    {
        for (var attempt = 0; change(_dossier) is var next && !ReferenceEquals(next, _dossier); attempt++)
        {
            if (attempt > Retries)
            {
                DeactivateOnIdle();
                throw new InconsistentStateException($"The dossier {Key} is written by others all the time.");
            }

            var version = _dossier?.Version ?? 0;
            next = next is null ? null : next with { Version = version + 1 };
            var isWritten = false;
            await this.OrDeactivateAsync(async () =>
                isWritten = next is null
                    ? await dossiers.DeleteAsync(Key, version, CancellationToken.None)
                    : await dossiers.WriteAsync(next, CancellationToken.None, WebhookEvent.OfAlerts(_dossier, next))
            );
            _dossier = isWritten ? next : await dossiers.ReadAsync(Key, CancellationToken.None);
            if (isWritten)
            {
                return;
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The certificate of dossier {Dossier} does not say yet what the dossier says; it will in a moment."
    )]
    private partial void LogCertificateStale(Exception failure, string dossier);
}
