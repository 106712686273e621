using Actors.Tallying;
using Orleans.Storage;

namespace Actors.Permits;

/// <summary>
/// Manages one dossier with its alerts and its permit. They are stored in database tables, not in grain state.
/// </summary>
/// <remarks>
/// <see cref="PermitBatchWriter"/> writes permits too. Each call therefore starts from what is stored, and decides
/// again after a version conflict.
/// </remarks>
internal sealed partial class DossierGrain(
    DossierPersistence persistence,
    DossierSourceStore sources,
    PermitCertificates permitCertificates,
    DossierDecisions decisions,
    WorkCalendar calendar,
    IPermitMailer mails,
    PermitInstruments instruments,
    ActivationLimiter activations,
    TimeProvider time,
    ILogger<DossierGrain> logger
) : Grain, IDossierGrain, IMayBeEmpty, IIncomingGrainCallFilter
{
    private const int MaxWriteConflictRetries = 3;

    private static readonly TimeSpan s_certificateRetryDelay = TimeSpan.FromMinutes(1);

    private StoredDossier? _dossier;

    private string Key => this.GetId();

    bool IMayBeEmpty.IsEmpty => _dossier is null;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        activations.Track(GrainContext);
        return Task.CompletedTask;
    }

    async Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context)
    {
        // Orleans' own calls to an activation can interleave with a command.
        if (context.InterfaceMethod.DeclaringType == typeof(IDossierGrain))
        {
            _dossier = await persistence.ReadAsync(Key, CancellationToken.None);
        }

        await context.Invoke();
    }

    public async Task<SaveDossierStatus> SaveAsync(Dossier record, bool isBulk)
    {
        var status = SaveDossierStatus.Unchanged;
        await StoreAsync(async old =>
        {
            var next = DossierTimeline.Continue(old?.Record, record, time.GetUtcNow());
            var kept = await FindKeptPermitAsync(old?.Record, record);
            if (kept is not null)
            {
                next = next with { IsPermitMoved = true };
            }

            status = old is null
                ? await persistence.GetCreateStatusAsync(Key, record)
                : DossierUpdateRules.GetStatus(old, next);
            if (status is not SaveDossierStatus.Saved)
            {
                return old;
            }

            // This comes before the write, which forgets what the source had before.
            if (old is not null && kept is not null && EnteredCopies.Follow(kept, old.Record, record) is { } correction)
            {
                await GrainFactory.GetDossierGrain(kept.Key).EnterAsync(correction);
            }

            if (old is not null && PermitHolderRules.IsAnotherPerson(old.Record, record))
            {
                old = await EndHolderAsync(old);
            }

            if (EnteredCopies.IsNewDecision(old?.Record, record))
            {
                await UpdateEnteredCopyAsync(next);
            }

            // Retention periods run from this time, so a new origin alone must not restart them.
            var savedAt =
                old is not null && DossierUpdateRules.DiffersOnlyInOrigin(old.Record, next)
                    ? old.SavedAt
                    : time.GetUtcNow();
            var alerts = old is null ? [] : AlertLifecycle.ResumeAfterMessage(old.Alerts, old.Record, record);
            return decisions.ApplyAlertRules(StoredDossier.From(old, next, savedAt) with { Alerts = alerts });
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

    public async Task<bool> DetachAsync(long version)
    {
        if (_dossier is not { } stored || stored.Version != version)
        {
            return false;
        }

        // The entered permit comes first, so that a crash leaves the permit twice, and never without its certificate.
        var kept = EnteredCopies.Create(stored, calendar.GetLocalDate(time.GetUtcNow()));
        var isMoved =
            stored.Record.IsPermitMoved
            || (kept is not null && await GrainFactory.GetDossierGrain(kept.Record.Key).AdoptAsync(kept));
        DateTimeOffset? confirmedUntil = kept is null || isMoved ? null : await GetCurrentUntilAsync(stored);
        await ChangeAsync(old => decisions.ApplyAlertRules(old.Detach(isMoved, confirmedUntil)));
        DeactivateOnIdle();
        return true;
    }

    public async Task<bool> AdoptAsync(KeptPermit permit)
    {
        await StoreAsync(async old =>
        {
            if (
                old is not null
                || await persistence.GetCreateStatusAsync(Key, permit.Record) is not SaveDossierStatus.Saved
            )
            {
                return old;
            }

            var now = time.GetUtcNow();
            var inherited = StoredDossier.From(old: null, permit.Record, now) with
            {
                WithdrawnAt = permit.WithdrawnAt,
                Certificate = permit.Certificate,
                RevokedCertificates = permit.RevokedCertificates,
            };
            return decisions.ApplyAlertRules(StoredDossier.From(inherited, permit.Record, now));
        });
        var isAdopted = _dossier is { } entered && EnteredCopies.IsSame(entered, permit);
        await SyncCertificateAsync();
        DeactivateOnIdle();
        return isAdopted;
    }

    public async Task FollowDossierAsync(bool isAccepted)
    {
        await ChangeAsync(old =>
        {
            var isAffected = isAccepted ? old.IsWithdrawnByDossier : old.WithdrawnAt is null;
            return isAffected ? SetWithdrawn(old, !isAccepted) with { IsWithdrawnByDossier = !isAccepted } : old;
        });
        await SyncCertificateAsync();
    }

    public async Task<SaveDossierStatus> EnterAsync(EnterPermit command)
    {
        var status = SaveDossierStatus.Unchanged;
        await StoreAsync(async stored =>
        {
            var isTransfer = stored is not null && DossierUpdateRules.IsTransfer(stored, command);
            var old = isTransfer ? await EndHolderAsync(stored!) : stored;
            var entered = decisions.Enter(Key, old, command);

            // Entering an expired permit again is not a new decision.
            status = old is null
                ? await persistence.GetCreateStatusAsync(Key, entered.Record with { ProcessedAt = null })
                : DossierUpdateRules.GetStatus(old, command);
            if (isTransfer)
            {
                // An undo would need the former holder's values, and would make that holder's link valid again.
                entered = entered.CloseImports();
            }

            return status switch
            {
                SaveDossierStatus.Saved => entered,

                // Staff who save the same values have decided them too.
                SaveDossierStatus.Unchanged when command.ImportId is null => old?.WithImport(
                    importId: null,
                    size: 0,
                    old.Record
                ),
                _ => old,
            };
        });
        await SyncCertificateAsync();
        if (command.ImportId is not null)
        {
            DeactivateOnIdle();
        }

        return status;
    }

    public async Task SetBaselineAsync(PermitEntry entry, PermitBaseline baseline)
    {
        await ChangeAsync(old => old.WithBaseline(entry, baseline));
        DeactivateOnIdle();
    }

    public async Task<RenewalOutcome> RenewAsync(PermitTerm term, Guid? importId, int importSize, string? reason = null)
    {
        var outcome = RenewalOutcome.Unknown;
        await ChangeAsync(
            old =>
            {
                var renewal = decisions.Renew(old, term, importId, importSize);
                outcome = renewal.Outcome;
                return renewal.Next;
            },
            reason
        );
        await SyncCertificateAsync();
        return _dossier is null ? RenewalOutcome.Unknown : outcome;
    }

    public async Task<bool> RemoveTermAsync(DateOnly starts)
    {
        await ChangeAsync(old =>
        {
            var terms = old.Record.ListTerms();
            var kept = terms.RemoveAll(term => term.Starts == starts);
            return kept.IsEmpty || kept.Length == terms.Length
                ? old
                : decisions.ReplaceTerms(old, kept).WithImport(importId: null, size: 0, old.Record);
        });
        await SyncCertificateAsync();
        return _dossier?.Record.Starts != starts;
    }

    public async Task SetWithdrawnAsync(bool isWithdrawn, string? reason = null)
    {
        await ChangeAsync(
            old =>
                SetWithdrawn(old.IsWithdrawnByDossier ? old with { IsWithdrawnByDossier = false } : old, isWithdrawn),
            reason
        );
        await SyncCertificateAsync();
    }

    public async Task ReplaceSheetAsync(string? checkCode)
    {
        await ChangeAsync(old =>
            ManualPermits.IsKey(Key) && old.Record.CheckCode == checkCode
                ? decisions.ApplyAlertRules(old.WithNewSheet(time.GetUtcNow()))
                : old
        );
        await SyncCertificateAsync();
    }

    public async Task RemoveDetailAsync(string id) => await ChangeAsync(old => old.WithoutDetail(id));

    public async Task ConfirmImportAsync(Guid importId)
    {
        await ChangeAsync(old => old.WithConfirmation(importId));
        DeactivateOnIdle();
    }

    public async Task<bool> UndoImportAsync(Guid importId)
    {
        await ChangeAsync(old => old.WithoutConfirmation(importId));
        if (_dossier is not { } stored || !stored.CanUndo(importId))
        {
            DeactivateOnIdle();
            return false;
        }

        if (decisions.UndoLastImport(stored) is not { } restored)
        {
            return await DeleteVersionAsync(stored.Version);
        }

        await ChangeAsync(old => old.Version == stored.Version ? restored : old);
        await SyncCertificateAsync();
        DeactivateOnIdle();
        return ReferenceEquals(_dossier?.Record, restored.Record);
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

    public Task EraseAsync() => RemoveAsync(DossierRemovalKind.Erased);

    public Task ExpireAsync(long version) => RemoveAsync(DossierRemovalKind.Expired, version);

    public Task AbandonAsync(long version) => RemoveAsync(DossierRemovalKind.Abandoned, version);

    public Task<DossierInfo?> GetAsync() =>
        Task.FromResult(
            _dossier is { } stored
                ? new DossierInfo(stored.Record, stored.Alerts, stored.SavedAt, stored.NextLook, stored.Certificate)
                : null
        );

    public async Task<bool> EvaluateAlertsAsync()
    {
        var before = _dossier;
        await ChangeAsync(decisions.ApplyAlertRules);
        var isChanged = !ReferenceEquals(before, _dossier);
        await SyncCertificateAsync();

        // Free the memory now. The alerts job can change many dossiers, and few of the grains are needed afterwards.
        DeactivateOnIdle();
        return isChanged;
    }

    public async Task<PermitAlert?> ChangeAlertAsync(ChangeAlert change)
    {
        var now = time.GetUtcNow();
        await ChangeAsync(change.Code, alert => AlertLifecycle.ApplyChange(alert, change, now));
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
                alert.HandledAt is null
                && AlertLifecycle.IsWithinMailWindow(alert.ProcessedAt, time.GetUtcNow())
                && await mails.SendAlertAsync(stored.Record, alert, CancellationToken.None);
            var mail = isSent ? AlertMail.Sent : AlertMail.Blocked;
            await ChangeAsync(code, current =>
                current.OpenedAt == alert.OpenedAt ? current with { Mail = mail, MailAt = time.GetUtcNow() } : current
            );
        }

        return FindAlert(code)?.Mail ?? AlertMail.None;
    }

    public async Task RecallAlertMailAsync(AlertCode code, string mailId) =>
        await ChangeAsync(code, alert =>
            alert.Mail is AlertMail.Sent && PermitMailIds.ForAlert(Key, alert) == mailId
                ? alert with
                {
                    Mail = AlertMail.Blocked,
                    MailAt = time.GetUtcNow(),
                }
                : alert
        );

    public async Task<IssuePermitOutcome> IssueCertificateAsync(string campaign)
    {
        if (_dossier is not { } stored)
        {
            return new(IssueStatus.UnknownDossier, Certificate: null);
        }

        if (permitCertificates.GetValidPermit(stored) is not { } permit)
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

            if (target is { Lifecycle.IsArchived: true })
            {
                return new(IssueStatus.ArchivedCampaign, Certificate: null);
            }

            await permitCertificates.EraseAsync(stored.ListCertificates());

            // Store the certificate's ID before creating the certificate. Otherwise a crash between the two steps would
            // leave a certificate that this grain cannot revoke.
            certificate = new DossierCertificate(Guid.NewGuid(), campaign, IsStale: false);
            await ChangeAsync(old => decisions.ApplyAlertRules(old.WithCertificate(certificate)));
            if (_dossier?.Version != stored.Version + 1)
            {
                // An import or its undo has changed or deleted the permit since it was read.
                return await IssueCertificateAsync(campaign);
            }
        }

        var status = await permitCertificates.SaveAsync(certificate, _dossier?.MergedCertificates ?? [], permit);
        if (status is SaveCertificateStatus.Saved)
        {
            return new(IssueStatus.Issued, certificate);
        }

        await ChangeAsync(old => old.WithCertificate(certificate: null));

        // If staff revoked the certificate directly in its campaign, call this method again to issue a new one.
        return status is SaveCertificateStatus.Revoked
            ? await IssueCertificateAsync(campaign)
            : new(IssueStatus.UnknownCampaign, Certificate: null);
    }

    /// <summary>Removes what the holder has outside the dossier, and returns the basis for the next one.</summary>
    /// <remarks>It comes before the write, because the dossier then forgets the certificate.</remarks>
    private async Task<StoredDossier> EndHolderAsync(StoredDossier old)
    {
        await permitCertificates.EraseAllAsync(old);
        await persistence.DeleteLookupsAsync(old);
        return old.EndHolder(time.GetUtcNow());
    }

    private async Task<DateTimeOffset> GetCurrentUntilAsync(StoredDossier stored)
    {
        var readings = await sources.ListReadingsAsync(CancellationToken.None);
        var reading = readings.GetValueOrDefault(stored.Record.Origin ?? "");
        return reading?.GetCurrentUntil(stored.Record.Number ?? 0) ?? stored.SavedAt;
    }

    /// <summary>Returns the entered permit that stands for the dossier's own since a disconnection, or null.</summary>
    /// <remarks>If the dossier has been deleted meanwhile, only the permit's reference still links the two.</remarks>
    private async Task<Dossier?> FindKeptPermitAsync(Dossier? old, Dossier incoming)
    {
        var mayBeKept = old?.IsPermitMoved ?? incoming.Origin is not null;
        if (!mayBeKept || incoming.Number is not { } number)
        {
            return null;
        }

        var copy = (await persistence.ReadAsync(ManualPermits.GetKey(number), CancellationToken.None))?.Record;
        var isKept = copy is not null && EnteredCopies.IsKeptPermit(copy) && (old is not null || copy.Reference == Key);
        return isKept ? copy : null;
    }

    /// <summary>
    /// Passes a decision on to the kept permit, or to an entered one with the same number and birth date.
    /// </summary>
    /// <remarks>It comes before the write, because a version that is read again is no new decision.</remarks>
    private async Task UpdateEnteredCopyAsync(Dossier record)
    {
        if (
            EnteredCopies.FindKey(record) is { } key
            && await persistence.ReadAsync(key, CancellationToken.None) is { } copy
            && (record.IsPermitMoved || copy.Record.BirthDate == record.BirthDate)
        )
        {
            await GrainFactory.GetDossierGrain(key).FollowDossierAsync(record.State is DossierState.Closed);
        }
    }

    private StoredDossier SetWithdrawn(StoredDossier old, bool isWithdrawn)
    {
        var now = time.GetUtcNow();
        var decided = old.CloseImports();
        var changed = StoredDossier.From(decided with { WithdrawnAt = isWithdrawn ? now : null }, old.Record, now);
        return old.WithdrawnAt.HasValue == isWithdrawn ? decided : decisions.ApplyAlertRules(changed);
    }

    /// <summary>Removes the dossier. Its row goes last, because it says where the other data is.</summary>
    /// <param name="version">The only version that may be removed, or null for any version.</param>
    private async Task RemoveAsync(DossierRemovalKind kind, long? version = null)
    {
        while (_dossier is { } old && (version is null || old.Version == version))
        {
            await permitCertificates.EraseAllAsync(old);
            await persistence.DeleteLookupsAsync(old);

            // Reload instead of assuming success. A second activation of this grain may have changed the dossier and
            // issued a new certificate in the meantime. In that case, loop and revoke it too.
            await this.WriteOrDeactivateAsync(async () =>
            {
                await persistence.DeleteAsync(Key, old, kind);
                _dossier = await persistence.ReadAsync(Key, CancellationToken.None);
            });
        }

        DeactivateOnIdle();
    }

    /// <summary>
    /// Updates the permit's certificate (signed QR code) after the dossier has changed. Revokes the certificate if the
    /// permit is withdrawn or refused. If either fails, a retry is scheduled.
    /// </summary>
    /// <remarks>
    /// An expired permit keeps its certificate, because a renewal or an undo can make it valid again.
    /// </remarks>
    private async Task SyncCertificateAsync()
    {
        if (_dossier is not { Certificate: { IsStale: true } certificate } stored)
        {
            return;
        }

        try
        {
            DossierCertificate? updated = null;
            var revoked = stored.RevokedCertificates;
            if (PermitCertificates.FindGranted(stored) is not { } permit)
            {
                revoked = await permitCertificates.WithdrawAsync(stored);
            }
            else if (
                await permitCertificates.SaveAsync(certificate, stored.MergedCertificates, permit)
                is SaveCertificateStatus.Saved
            )
            {
                updated = certificate with { IsStale = false };
            }

            await ChangeAsync(old =>
                decisions.ApplyAlertRules(
                    old.WithCertificate(updated) with
                    {
                        NextLook = null,
                        RevokedCertificates = revoked,
                    }
                )
            );
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogCertificateUpdateFailed(exception, certificate.Campaign);
            await ChangeAsync(old => old with { NextLook = time.GetUtcNow() + s_certificateRetryDelay });
        }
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

    private Task ChangeAsync(Func<StoredDossier, StoredDossier> change, string? reason = null) =>
        StoreAsync(old => ValueTask.FromResult<StoredDossier?>(old is null ? null : change(old)), reason);

    /// <summary>
    /// Applies a change to the dossier and saves it. After a version conflict, reloads the dossier and tries again.
    /// </summary>
    /// <param name="change">
    /// Computes the new dossier from the current one. If it returns the same instance or null, nothing is written.
    /// </param>
    /// <param name="reason">Staff's note for the history, or null.</param>
    private async Task StoreAsync(Func<StoredDossier?, ValueTask<StoredDossier?>> change, string? reason = null)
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
                isWritten = await persistence.TryWriteAsync(_dossier, next, reason)
            );
            if (isWritten)
            {
                _dossier = next;
                return;
            }

            _dossier = await persistence.ReadAsync(Key, CancellationToken.None);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Failed to update a permit's certificate in campaign {Campaign}. The update will be retried."
    )]
    private partial void LogCertificateUpdateFailed(Exception exception, string campaign);
}
