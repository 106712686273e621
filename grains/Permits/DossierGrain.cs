using Actors.Privacy;
using Actors.Tallying;
using Orleans.Storage;

namespace Actors.Permits;

/// <summary>
/// Manages one dossier with its alerts and its permit. They are stored in database tables, not in grain state, and only
/// this grain writes them.
/// </summary>
internal sealed partial class DossierGrain(
    DossierStore dossiers,
    PermitStore permits,
    ErasureStore erasures,
    CertificateEraser certificates,
    AlertRules rules,
    WorkCalendar calendar,
    IPermitMailer mails,
    PermitInstruments instruments,
    OrganisationProvider organisation,
    ActivationLimiter activations,
    TimeProvider time,
    ILogger<DossierGrain> logger
) : Grain, IDossierGrain, IMayBeEmpty
{
    /// <summary>The metadata key under which a permit's certificate names its dossier.</summary>
    public const string CertificateMetadataKey = "dossier";

    private const int MaxWriteConflictRetries = 3;
    private static readonly TimeSpan s_certificateRetryDelay = TimeSpan.FromMinutes(1);

    private StoredDossier? _dossier;

    private string Key => this.GetId();

    bool IMayBeEmpty.IsEmpty => _dossier is null;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _dossier = await dossiers.ReadAsync(Key, cancellationToken);
        activations.Track(GrainContext);
    }

    public async Task<SaveDossierStatus> SaveAsync(Dossier record, bool isBulk)
    {
        var status = SaveDossierStatus.Unchanged;
        await StoreAsync(async old =>
        {
            status = old is null ? await GetCreateStatusAsync(record) : GetUpdateStatus(old, record);
            if (status is not SaveDossierStatus.Saved)
            {
                return old;
            }

            // Retention periods run from this time, so a new origin alone must not restart them.
            var savedAt = old is not null && DiffersOnlyInOrigin(old.Record, record) ? old.SavedAt : time.GetUtcNow();
            var staleCertificate = old?.Certificate is { } certificate ? certificate with { IsStale = true } : null;
            return ApplyAlertRules(
                new StoredDossier(
                    record,
                    Version: 0,
                    savedAt,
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
        await RemoveAsync(DossierRemovalKind.Deleted);
        return existed;
    }

    public async Task<bool> DeleteVersionAsync(long version)
    {
        var existed = _dossier is not null;
        await RemoveAsync(DossierRemovalKind.Deleted, version);
        return existed && _dossier is null;
    }

    public async Task EraseAsync()
    {
        // A second activation of this grain may have created the dossier.
        _dossier = await dossiers.ReadAsync(Key, CancellationToken.None);
        await RemoveAsync(DossierRemovalKind.Erased);
    }

    public Task ExpireAsync(long version) => RemoveAsync(DossierRemovalKind.Expired, version);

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
            // Check that the new campaign is open before revoking the old certificate, because revoking cannot be
            // undone.
            var target = await GrainFactory.GetCampaignGrain(campaign).GetAsync();
            if (target is null or { Lifecycle.Stage: not CampaignStage.Open })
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

    private static SaveDossierStatus GetUpdateStatus(StoredDossier stored, Dossier incoming)
    {
        // A new source must take the dossier over even with an older version, or the dossier would still count as
        // left from the previous source.
        var isFromAnotherSource =
            stored.Record.Origin is not null && incoming.Origin is not null && stored.Record.Origin != incoming.Origin;
        if (stored.Record.UpdatedAt > incoming.UpdatedAt && !isFromAnotherSource)
        {
            return SaveDossierStatus.Outdated;
        }

        return DossierCodec.AreSame(stored.Record, incoming) ? SaveDossierStatus.Unchanged : SaveDossierStatus.Saved;
    }

    private static bool DiffersOnlyInOrigin(Dossier stored, Dossier incoming) =>
        stored.Origin != incoming.Origin && DossierCodec.AreSame(stored with { Origin = incoming.Origin }, incoming);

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

    /// <summary>Decides whether a dossier that is not stored may be created.</summary>
    private async Task<SaveDossierStatus> GetCreateStatusAsync(Dossier incoming)
    {
        if (await erasures.FindAsync(DossierErasureKinds.Dossier, Key, CancellationToken.None) is not null)
        {
            return SaveDossierStatus.Erased;
        }

        if (await dossiers.FindExpiryTimeAsync(Key, CancellationToken.None) is not { } expiredAt)
        {
            return SaveDossierStatus.Saved;
        }

        // The source can extend a permit, or add its missing dates, without a new decision. A valid permit matters more
        // than counting its dossier twice.
        if (PermitRules.CreatePermit(incoming)?.Ends >= calendar.GetLocalDate(time.GetUtcNow()))
        {
            return SaveDossierStatus.Saved;
        }

        // A decided dossier needs a new decision, because its old one is still counted in the reports. The source also
        // changes UpdatedAt when it merely archives a dossier.
        var isDecided =
            incoming.State is DossierState.Closed or DossierState.Refused or DossierState.WithoutContinuation;
        var lastActivity = isDecided ? incoming.ProcessedAt : incoming.UpdatedAt;
        return lastActivity > expiredAt ? SaveDossierStatus.Saved : SaveDossierStatus.Expired;
    }

    /// <summary>Removes the dossier. Its row goes last, because it says where the other data is.</summary>
    /// <param name="version">The only version that may be removed, or null for any version.</param>
    private async Task RemoveAsync(DossierRemovalKind kind, long? version = null)
    {
        while (_dossier is { } old && (version is null || old.Version == version))
        {
            if (old.Certificate is { } certificate)
            {
                await RevokeCertificateAsync(certificate);
            }

            if (old.Record.Number is { } number)
            {
                await Tables.DeleteInBatchesAsync(limit =>
                    permits.DeleteLookupsAsync(number, limit, CancellationToken.None)
                );
            }

            DateOnly? month = old.Record.ProcessedAt is { } decided ? calendar.GetFirstDayOfMonth(decided) : null;
            var removal = new DossierRemoval(kind, time.GetUtcNow(), month);

            // Reload instead of assuming success. A second activation of this grain may have changed the dossier and
            // issued a new certificate in the meantime. In that case, loop and revoke it too.
            await this.WriteOrDeactivateAsync(async () =>
            {
                await dossiers.DeleteAsync(Key, old.Version, CancellationToken.None, removal);
                _dossier = await dossiers.ReadAsync(Key, CancellationToken.None);
            });
        }

        DeactivateOnIdle();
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
            LogCertificateUpdateFailed(exception, certificate.Campaign);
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
            [new(CertificateMetadataKey, permit.Key)],
            permit.Starts is { } starts ? calendar.GetStartOfDay(starts) : null,
            permit.Ends is { } ends ? calendar.GetStartOfDay(ends.AddDays(1)) : null
        );
        var status = (await GrainFactory.GetCertificateGrain(certificate.Id).SaveAsync(command)).Status;
        if (status is SaveCertificateStatus.Revoked)
        {
            // The dossier is about to forget this certificate, and could then no longer withdraw a replacement of it.
            await GrainFactory.GetAttendeeGrain(certificate.Id).RevokeAsync(certificate.Campaign);
        }

        return status;
    }

    /// <summary>
    /// Revokes a certificate with any replacements that staff have made, and removes its data. The dossier then forgets
    /// the certificate, so a later erasure could not find it.
    /// </summary>
    private async Task RevokeCertificateAsync(DossierCertificate certificate)
    {
        await GrainFactory.GetAttendeeGrain(certificate.Id).RevokeAsync(certificate.Campaign);
        await certificates.EraseAsync(certificate.Campaign, certificate.Id, revoke: true, CancellationToken.None);
    }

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

    private Task ChangeAsync(Func<StoredDossier, StoredDossier> change) =>
        StoreAsync(old => ValueTask.FromResult<StoredDossier?>(old is null ? null : change(old)));

    /// <summary>
    /// Applies a change to the dossier and saves it. After a version conflict, reloads the dossier and tries again.
    /// </summary>
    /// <param name="change">
    /// Computes the new dossier from the current one. If it returns the same instance or null, nothing is written.
    /// </param>
    private async Task StoreAsync(Func<StoredDossier?, ValueTask<StoredDossier?>> change)
    {
        for (var attempt = 0; ; attempt++)
        {
            var changed = await change(_dossier);
            if (changed is null || ReferenceEquals(changed, _dossier))
            {
                return;
            }

            if (attempt > MaxWriteConflictRetries)
            {
                DeactivateOnIdle();
                throw new InconsistentStateException($"Write conflict on a dossier after {attempt} attempts.");
            }

            var next = changed with { Version = (_dossier?.Version ?? 0) + 1 };
            var isWritten = false;
            await this.WriteOrDeactivateAsync(async () =>
                isWritten = await dossiers.WriteAsync(
                    next,
                    CancellationToken.None,
                    AlertWebhookEvents.FromAlerts(_dossier, next, organisation.Current.DefaultLanguage)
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
        Message = "Failed to update a permit's certificate in campaign {Campaign}. The update will be retried."
    )]
    private partial void LogCertificateUpdateFailed(Exception exception, string campaign);
}
