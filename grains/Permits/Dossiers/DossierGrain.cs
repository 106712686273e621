using Actors.Tallying;
using Orleans.Storage;

namespace Actors.Permits;

/// <summary>
/// Manages one dossier with its alerts and its permit. They are stored in database tables, not in grain state, and only
/// this grain writes them.
/// </summary>
internal sealed partial class DossierGrain(
    DossierStore dossiers,
    AlertRules rules,
    WorkCalendar calendar,
    IPermitMailer mails,
    PermitInstruments instruments,
    IOptions<PublicOptions> organisation,
    TimeProvider time,
    ILogger<DossierGrain> logger
) : Grain, IDossierGrain, IMayBeEmpty
{
    private const int MaxWriteConflictRetries = 3;
    private static readonly TimeSpan s_certificateRetryDelay = TimeSpan.FromMinutes(1);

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
            status = GetSaveStatus(old, record);
            if (status is not SaveDossierStatus.Saved)
            {
                return old;
            }

            var staleCertificate = old?.Certificate is { } certificate ? certificate with { IsStale = true } : null;
            return ApplyAlertRules(
                new StoredDossier(
                    record,
                    Version: 0,
                    time.GetUtcNow(),
                    NextLook: null,
                    staleCertificate,
                    old?.Alerts ?? [],
                    PermitRules.CreatePermit(record)
                )
            );
        });
        instruments.ReceivedDossierCounter.Increment(status.ToString());
        if (status is SaveDossierStatus.Saved)
        {
            await SyncCertificateAsync();
        }

        if (isBulk)
        {
            // Free the memory now. A bulk import can activate a million grains that are not needed again soon.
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
                await RevokeCertificateAsync(certificate);
            }

            // Delete the dossier only if it still has the certificate that was just revoked. A second activation of
            // this grain may have issued a new one in the meantime. In that case, loop and revoke it too.
            await ChangeAsync(current => current.Certificate == old.Certificate ? null : current);
        }

        DeactivateOnIdle();
        return existed;
    }

    public Task<DossierInfo?> GetAsync() =>
        Task.FromResult(
            _dossier is { } stored
                ? new DossierInfo(stored.Record, stored.Alerts, stored.SavedAt, stored.NextLook, stored.Certificate)
                : null
        );

    public async Task<bool> EvaluateAlertsAsync()
    {
        var before = _dossier;
        await ChangeAsync(ApplyAlertRules);
        var isChanged = !ReferenceEquals(before, _dossier);
        await SyncCertificateAsync();

        // Free the memory now. The alerts job evaluates every dossier, and few of the grains are needed afterwards.
        DeactivateOnIdle();
        return isChanged;
    }

    public async Task<PermitAlert?> ChangeAlertAsync(ChangeAlert change)
    {
        var now = time.GetUtcNow();
        await ChangeAsync(change.Code, alert => ApplyChange(alert, change, now));
        return FindAlert(change.Code);
    }

    public async Task<bool> DeleteAlertsAsync()
    {
        var hadAny = _dossier is { Alerts.IsEmpty: false };
        await ChangeAsync(old => old.Alerts.IsEmpty ? old : old with { Alerts = [] });
        return hadAny;
    }

    public async Task<AlertMail> MailAlertAsync(AlertCode code)
    {
        if (_dossier is { } stored && FindAlert(code) is { Mail: AlertMail.ToSend, ClosedAt: null } alert)
        {
            // After a crash, this may queue the email again. The mail queue recognizes its ID and ignores it.
            var isSent =
                AlertLifecycle.IsWithinMailWindow(alert.ProcessedAt, time.GetUtcNow())
                && await mails.SendAlertAsync(stored.Record, alert, CancellationToken.None);
            var mail = isSent ? AlertMail.Sent : AlertMail.Blocked;
            await ChangeAsync(code, current =>
                current.OpenedAt == alert.OpenedAt ? current with { Mail = mail, MailAt = time.GetUtcNow() } : current
            );
        }

        return FindAlert(code)?.Mail ?? AlertMail.None;
    }

    public async Task<IssuePermitOutcome> IssueCertificateAsync(string campaign)
    {
        if (_dossier is not { } stored)
        {
            return new(IssueStatus.UnknownDossier, Certificate: null);
        }

        if (GetValidPermit(stored) is not { } permit)
        {
            return new(IssueStatus.NotValid, Certificate: null);
        }

        var certificate = stored.Certificate;
        if (certificate?.Campaign != campaign)
        {
            // Check that the new campaign exists before revoking the old certificate, because revoking cannot be
            // undone. Campaigns are never deleted, so the campaign cannot disappear after this check.
            if (await GrainFactory.GetCampaignGrain(campaign).GetAsync() is null)
            {
                return new(IssueStatus.UnknownCampaign, Certificate: null);
            }

            if (certificate is not null)
            {
                await RevokeCertificateAsync(certificate);
            }

            // Store the certificate's ID before creating the certificate. Otherwise a crash between the two steps would
            // leave a certificate that this grain cannot revoke.
            certificate = new DossierCertificate(Guid.NewGuid(), campaign, IsStale: false);
            await ChangeAsync(old => old with { Certificate = certificate });
        }

        var status = await SaveCertificateAsync(certificate, permit);
        if (status is SaveCertificateStatus.Saved)
        {
            return new(IssueStatus.Issued, certificate);
        }

        await ChangeAsync(old => old with { Certificate = null });

        // If staff revoked the certificate directly in its campaign, call this method again to issue a new one.
        return status is SaveCertificateStatus.Revoked
            ? await IssueCertificateAsync(campaign)
            : new(IssueStatus.UnknownCampaign, Certificate: null);
    }

    private static SaveDossierStatus GetSaveStatus(StoredDossier? stored, Dossier incoming)
    {
        if (stored is null)
        {
            return SaveDossierStatus.Saved;
        }

        if (stored.Record.UpdatedAt > incoming.UpdatedAt)
        {
            return SaveDossierStatus.Outdated;
        }

        return DossierCodec.AreSame(stored.Record, incoming) ? SaveDossierStatus.Unchanged : SaveDossierStatus.Saved;
    }

    private static PermitAlert ApplyChange(PermitAlert alert, ChangeAlert change, DateTimeOffset now)
    {
        if (change.IsHandled is true)
        {
            alert = alert with { HandledAt = alert.HandledAt ?? now, HandledBy = alert.HandledBy ?? change.By };
        }
        else if (change.IsHandled is false)
        {
            alert = alert with { HandledAt = null, HandledBy = null };
        }

        if (change.Comment is { } comment)
        {
            alert = alert with { Comment = comment.Length == 0 ? null : comment };
        }

        if (change.SnoozedUntil is { } until)
        {
            alert = alert with { SnoozedUntil = until <= now ? null : until };
        }

        return alert;
    }

    /// <summary>
    /// Updates the permit's certificate (signed QR code) after the dossier has changed. Revokes the certificate if the
    /// permit is no longer valid. If either fails, a retry is scheduled.
    /// </summary>
    private async Task SyncCertificateAsync()
    {
        if (_dossier is not { Certificate: { IsStale: true } certificate } stored)
        {
            return;
        }

        try
        {
            DossierCertificate? updated = null;
            if (GetValidPermit(stored) is not { } permit)
            {
                await RevokeCertificateAsync(certificate);
            }
            else if (await SaveCertificateAsync(certificate, permit) is SaveCertificateStatus.Saved)
            {
                updated = certificate with { IsStale = false };
            }

            await ChangeAsync(old => ApplyAlertRules(old with { Certificate = updated, NextLook = null }));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogCertificateUpdateFailed(exception, Key);
            await ChangeAsync(old => old with { NextLook = time.GetUtcNow() + s_certificateRetryDelay });
        }
    }

    private Permit? GetValidPermit(StoredDossier stored) =>
        stored.Permit is { } permit && (permit.IsIntroduction || permit.Ends >= calendar.GetLocalDate(time.GetUtcNow()))
            ? permit
            : null;

    private async Task<SaveCertificateStatus> SaveCertificateAsync(DossierCertificate certificate, Permit permit)
    {
        // These keys and the date format are a signed data format, so they are not translated. The scanner and the
        // attendee list find the holder's name by its keys.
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
            permit.Starts is { } starts ? calendar.GetStartOfDay(starts) : null,
            permit.Ends is { } ends ? calendar.GetStartOfDay(ends.AddDays(1)) : null
        );
        return (await GrainFactory.GetCertificateGrain(certificate.Id).SaveAsync(command)).Status;
    }

    private Task<CertificateInfo?> RevokeCertificateAsync(DossierCertificate certificate) =>
        GrainFactory.GetCertificateGrain(certificate.Id).RevokeAsync(certificate.Campaign);

    /// <summary>Applies the alert rules at the current time. Returns the same instance if nothing changed.</summary>
    private StoredDossier ApplyAlertRules(StoredDossier stored)
    {
        var now = time.GetUtcNow();
        var findings = rules.Evaluate(stored.Record, now);
        var alerts = AlertLifecycle.Update(stored.Alerts, stored.Record, findings.Codes, now);

        // If the certificate still needs updating, keep an evaluation scheduled. That evaluation retries the update.
        var nextLook = stored.Certificate is { IsStale: true } ? stored.NextLook ?? now : findings.NextDeadline;
        return nextLook == stored.NextLook && alerts.SequenceEqual(stored.Alerts)
            ? stored
            : stored with
            {
                Alerts = alerts,
                NextLook = nextLook,
            };
    }

    private PermitAlert? FindAlert(AlertCode code) => _dossier?.Alerts.FirstOrDefault(alert => alert.Code == code);

    private Task ChangeAsync(AlertCode code, Func<PermitAlert, PermitAlert> change) =>
        ChangeAsync(old =>
        {
            var alert = old.Alerts.FirstOrDefault(candidate => candidate.Code == code);
            if (alert is null)
            {
                return old;
            }

            var changed = change(alert);
            return changed == alert ? old : old with { Alerts = old.Alerts.Replace(alert, changed) };
        });

    private Task ChangeAsync(Func<StoredDossier, StoredDossier?> change) =>
        StoreAsync(old => old is null ? null : change(old));

    /// <summary>
    /// Applies a change to the dossier and saves it. After a version conflict, reloads the dossier and tries again.
    /// </summary>
    /// <param name="change">
    /// Computes the new dossier from the current one. If it returns the same instance, nothing is written. If it
    /// returns null, the dossier is deleted.
    /// </param>
    private async Task StoreAsync(Func<StoredDossier?, StoredDossier?> change)
    {
        for (var attempt = 0; ; attempt++)
        {
            var next = change(_dossier);
            if (ReferenceEquals(next, _dossier))
            {
                return;
            }

            if (attempt > MaxWriteConflictRetries)
            {
                DeactivateOnIdle();
                throw new InconsistentStateException($"Write conflict on dossier {Key} after {attempt} attempts.");
            }

            var version = _dossier?.Version ?? 0;
            next = next is null ? null : next with { Version = version + 1 };
            var isWritten = false;
            await this.WriteOrDeactivateAsync(async () =>
                isWritten = next is null
                    ? await dossiers.DeleteAsync(Key, version, CancellationToken.None)
                    : await dossiers.WriteAsync(
                        next,
                        CancellationToken.None,
                        AlertWebhookEvents.FromAlerts(_dossier, next, organisation.Value.DefaultLanguage)
                    )
            );
            if (isWritten)
            {
                _dossier = next;
                return;
            }

            _dossier = await dossiers.ReadAsync(Key, CancellationToken.None);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Failed to update the certificate of dossier {Dossier}. The update will be retried."
    )]
    private partial void LogCertificateUpdateFailed(Exception exception, string dossier);
}
