using Actors.Privacy;
using static Actors.Platform.Tests.Stores.WithdrawalSample;

namespace Actors.Platform.Tests.Stores;

/// <summary>Tests of what a restore keeps from the database that it replaces, on both SQLite and PostgreSQL.</summary>
[Trait("Category", "Gate")]
public abstract class WithdrawalConformance : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData("correct horse battery", "correct horse battery")]
    [InlineData(null, "correct horse battery")]
    public async Task Restore_AfterEveryKindOfWithdrawal_KeepsThemAndGrantsNothing(string? keyBefore, string? keyAfter)
    {
        var before = await CreateInstallationAsync() with
        {
            Secrets = new() { Key = keyBefore, Iterations = 1 },
        };
        var after = before with
        {
            Secrets = new() { Key = keyAfter, Iterations = 1 },
        };
        await ChangeAsync(before, sample => sample.GrantAsync());
        var backup = await before.BackUpAsync();
        await ChangeAsync(after, sample => sample.WithdrawAsync());

        var report = (await after.RestoreAsync(backup, replace: true)).Loss!.Report!;

        Assert.Equal(ReplacedData.Continued, report.Replaced);
        Assert.Empty(report.Incomplete);
        Assert.Equal(1, report.Lost["edited-messages"]);
        Assert.Equal(1, report.Kept["sent-pass-reminders"]);
        var kinds = PlatformRestoreKinds.ListWithdrawals(SiloModules.All.GetSchemas());
        Assert.Empty(kinds.Select(kind => kind.Name).Except(report.Kept.Keys));
        await AssertWithdrawnAsync(after);

        // The format of the last release, which the other tests also replace, has no groups or last days.
        await ChangeAsync(after, async sample =>
        {
            Assert.Equal(["2027-03-31"], await sample.ListAsync("SELECT last_day FROM print_limit"));
            Assert.Equal(["20 5"], await sample.ListAsync("SELECT sheets || ' ' || daily_sheets FROM print_group"));
        });
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task Restore_OfABackupFromBeforeATransfer_KeepsTheTicketTransferred(int replacementsBefore)
    {
        var installation = await CreateInstallationAsync();
        await ChangeAsync(installation, sample => sample.GrantAsync());
        var backup = await installation.BackUpAsync();
        var last = CreateTicket(Revoked) with { Revoked = true, Revision = 2 };
        await ChangeAsync(installation, async sample =>
        {
            await sample.SaveAsync(last);
            for (var count = 0; count < replacementsBefore; count++)
            {
                last = last with
                {
                    Id = Guid.NewGuid(),
                    Version = last.Version + 1,
                    Lineage = TicketLineage.After(last, last.HolderId),
                };
                await sample.SaveAsync(last);
            }

            var lineage = TicketLineage.After(last, holderId: Replacement);
            await sample.SaveAsync(CreateTicket(Replacement, "Bo Kern") with { Lineage = lineage });
        });

        // The second restore replaces a database that no longer has the new holder's certificate.
        await installation.RestoreAsync(backup, replace: true);
        await installation.RestoreAsync(backup, replace: true);

        await using var services = installation.OpenStorageServices();
        var tickets = services.GetRequiredService<TicketStore>();
        Assert.True(await tickets.IsTransferLostAsync(last.Id, Cancellation));
        Assert.True(await tickets.IsTransferredAsync(Revoked, Cancellation));
        Assert.False(await tickets.IsTransferredAsync(Blocked, Cancellation));
        var lost = Assert.Single(await services.GetRequiredService<LostTicketStore>().ListAllAsync(null, Cancellation));
        Assert.Equal((Replacement, (Guid?)Revoked, true), (lost.Id, lost.ReplacedId, lost.IsTransfer));
    }

    [Fact]
    public async Task Restore_Twice_KeepsTheWithdrawalsAndTheLoss()
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        var first = (await installation.RestoreAsync(backup, replace: true)).Loss!;

        var second = (await installation.RestoreAsync(backup, replace: true)).Loss!;

        Assert.True(second.IsUnconfirmed);
        Assert.Equal(first.Report!.Lost, second.Report!.Lost);
        await AssertWithdrawnAsync(installation);
    }

    [Fact]
    public async Task Restore_WithoutLaterChanges_KeepsNothingAndNeedsNoConfirmation()
    {
        var installation = await CreateInstallationAsync();
        await ChangeAsync(installation, sample => sample.GrantAsync());

        var summary = await installation.RestoreAsync(await installation.BackUpAsync(), replace: true);

        var loss = summary.Loss!;
        Assert.Equal((summary.MadeAt, false), (loss.SurvivedUntil, loss.IsUnconfirmed));
        Assert.Empty(loss.Report!.Kept);
        Assert.Empty(loss.Report.Lost);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restore_IntoAnEmptyDatabase_NeedsConfirmationUnlessItIsAPlannedMove(bool isPlannedMove)
    {
        var source = CreateSqliteInstallation();
        await ChangeAsync(source, sample => sample.InstallAsync());
        var target = await CreateInstallationAsync() with { IsPlannedMove = isPlannedMove };

        var summary = await target.RestoreAsync(await source.BackUpAsync());

        await using var restored = target.OpenStorageServices();
        var epochs = restored.GetRequiredService<EpochStore>();
        var loss = (await epochs.FindLossAsync(Cancellation))!;
        Assert.Equal(
            (ReplacedData.None, summary.MadeAt, !isPlannedMove),
            (loss.Report!.Replaced, loss.SurvivedUntil, loss.IsUnconfirmed)
        );
        Assert.Equal(isPlannedMove ? EpochReason.Move : EpochReason.Restore, loss.Reason);
        Assert.False(await epochs.ConfirmLossAsync(Guid.NewGuid(), Cancellation));
        Assert.True(await epochs.ConfirmLossAsync(loss.Id, Cancellation));
        Assert.False((await epochs.FindLossAsync(Cancellation))!.IsUnconfirmed);
    }

    [Fact]
    public async Task PlannedMove_OfABackupOfARunningInstallation_NeedsConfirmation()
    {
        var source = CreateSqliteInstallation();
        byte[] backup = [];
        await ChangeAsync(source, async sample =>
        {
            await sample.InstallAsync();
            backup = await source.BackUpAsync();
        });
        var target = await CreateInstallationAsync() with { IsPlannedMove = true };

        var loss = (await target.RestoreAsync(backup)).Loss!;

        Assert.Equal((EpochReason.Restore, true), (loss.Reason, loss.IsUnconfirmed));
    }

    [Theory]
    [InlineData("INSERT INTO setting VALUES ('last-backup', x'01')", EpochReason.Move)]
    [InlineData("INSERT INTO print_member (id, surname) VALUES (1, 'NEW')", EpochReason.Restore)]
    [InlineData("UPDATE api_token SET name = 'renamed'", EpochReason.Restore)]
    public async Task PlannedMove_BesideTheEmbeddedDatabase_LosesNothingOnlyIfThatIsUnchanged(
        string sql,
        EpochReason expected
    )
    {
        var target = await CreateInstallationAsync() with { IsPlannedMove = true };
        var source = target with { Database = null };
        await ChangeAsync(source, sample => sample.InstallAsync());
        var backup = await source.BackUpAsync();
        await ChangeAsync(source, sample => sample.ExecuteAsync(sql));

        var loss = (await target.RestoreAsync(backup, replace: true)).Loss!;

        Assert.Equal(expected, loss.Reason);
    }

    [Fact]
    public async Task Restore_OverAnotherInstallation_NeedsConsentAndKeepsNothing()
    {
        var (source, other) = (CreateSqliteInstallation(), await CreateInstallationAsync());
        await ChangeAsync(source, sample => sample.GrantAsync());
        await ChangeAsync(other, sample => sample.InstallAsync("other"));
        await ChangeAsync(other, sample => sample.SaveAsync(CreateTicket(Revoked) with { Revoked = true }));

        var backup = await source.BackUpAsync();

        var refusal = await Assert.ThrowsAsync<InvalidDataException>(() => other.RestoreAsync(backup, replace: true));
        await ChangeAsync(other, async sample => Assert.True((await sample.FindTicketAsync(Revoked))!.Revoked));
        var loss = (await (other with { ReplacesOtherInstallation = true }).RestoreAsync(backup, replace: true)).Loss!;

        Assert.Contains("--other-installation", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(ReplacedData.OtherInstallation, loss.Report!.Replaced);
        Assert.DoesNotContain(new DataLossTexts([]).DescribeLoss(loss, _ => ""), text =>
            text.English.Contains("survived", StringComparison.Ordinal)
        );
        await ChangeAsync(other, async sample => Assert.False((await sample.FindTicketAsync(Revoked))!.Revoked));
    }

    [Fact]
    public async Task Restore_OverDataFromAnOlderBackup_DoesNotTakeItsGapsForDeletions()
    {
        var installation = await CreateInstallationAsync();
        await ChangeAsync(installation, sample => sample.InstallAsync());
        var older = await installation.BackUpAsync();
        await ChangeAsync(installation, sample =>
            sample.ExecuteAsync("INSERT INTO print_member (id, surname) VALUES (1, 'NEW')")
        );
        var newer = await installation.BackUpAsync();
        await installation.RestoreAsync(older, replace: true);
        await ChangeAsync(installation, sample => sample.ExecuteAsync("UPDATE api_token SET revoked_at = 1"));

        var report = (await installation.RestoreAsync(newer, replace: true)).Loss!.Report!;

        Assert.Equal(ReplacedData.Diverged, report.Replaced);
        Assert.Equal(["revoked-tokens"], report.Kept.Keys);
    }

    [Fact]
    public async Task LostTickets_OfErasedPeople_AreNotListed()
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        var (pending, later) = (Guid.NewGuid(), Guid.NewGuid());
        await using (var serving = installation.OpenStorageServices())
        {
            var sample = new WithdrawalSample(serving);
            await sample.SaveAsync(CreateTicket(pending));
            await sample.SaveAsync(CreateTicket(later, "Grace Hopper"));
            await sample.SaveAsync(CertificateEdits.Erase(CreateTicket(Guid.NewGuid()), false, BackupSample.Now));
            await serving.GetRequiredService<ErasureStore>().RequestAsync("attendee", $"{pending}", Cancellation);
            await serving.GetRequiredService<ErasureStore>().RequestAsync("attendee", $"{Revoked}", Cancellation);
        }

        await installation.RestoreAsync(backup, replace: true);

        await using var restored = installation.OpenStorageServices();
        var store = restored.GetRequiredService<LostTicketStore>();
        var page = await store.ListAsync([Campaign], new ListQuery(), Cancellation);
        Assert.Equal(later, Assert.Single(page.Items).Id);
        Assert.False(await store.HasAnyAsync(["other"], Cancellation));
        var handler = new LostTicketDataHandler(store);
        var record = Assert.Single(await handler.FindAsync(new("hopper"), Cancellation));
        Assert.NotNull(await handler.ExportAsync(record.Id, Cancellation));
        await handler.EraseAsync(record.Id, Cancellation);
        Assert.Empty(await store.ListStoredAsync(Cancellation));
    }

    [Fact]
    public async Task LostTickets_AfterTheRetentionPeriodAndThePostponement_AreDeleted()
    {
        var (installation, backup) = await CreateWithdrawnAsync();
        var listedAt = (await installation.RestoreAsync(backup, replace: true)).Loss!.StartedAt;
        await using var restored = installation.OpenStorageServices();
        var store = restored.GetRequiredService<LostTicketStore>();

        await store.ClearAsync("another-event", Cancellation);
        await store.DeleteObsoleteAsync(listedAt, DateTimeOffset.MaxValue, Cancellation);
        Assert.Single(await store.ListStoredAsync(Cancellation));

        // The anonymisation of the event is postponed.
        await store.DeleteObsoleteAsync(listedAt.AddTicks(1), listedAt, Cancellation);
        Assert.Single(await store.ListStoredAsync(Cancellation));

        await store.DeleteObsoleteAsync(listedAt.AddTicks(1), DateTimeOffset.MaxValue, Cancellation);
        Assert.Empty(await store.ListStoredAsync(Cancellation));
    }

    /// <summary>Returns an empty installation on the database under test.</summary>
    protected abstract Task<Installation> CreateInstallationAsync();

    protected Installation CreateSqliteInstallation() =>
        new(Path.Combine(_folder.Path, $"{Guid.NewGuid():N}"), Database: null);

    /// <summary>Returns an installation in which everything was withdrawn after the backup.</summary>
    protected async Task<(Installation Installation, byte[] Backup)> CreateWithdrawnAsync()
    {
        var installation = await CreateInstallationAsync();
        await ChangeAsync(installation, sample => sample.GrantAsync());
        var backup = await installation.BackUpAsync();
        await ChangeAsync(installation, sample => sample.WithdrawAsync());
        return (installation, backup);
    }

    private protected static async Task ChangeAsync(Installation installation, Func<WithdrawalSample, Task> change)
    {
        await using var services = installation.OpenStorageServices();
        await change(new WithdrawalSample(services));
    }

    protected static async Task AssertWithdrawnAsync(Installation installation)
    {
        await using var services = installation.OpenStorageServices();
        var sample = new WithdrawalSample(services);
        await AssertPlatformAsync(services, sample);
        await AssertTicketsAsync(services, sample);
        await AssertReadersAsync(services, sample);
        await AssertOtherModulesAsync(services, sample);
    }

    private static async Task AssertPlatformAsync(IServiceProvider services, WithdrawalSample sample)
    {
        Assert.Equal(["first"], await sample.ListAsync("SELECT id FROM api_token WHERE revoked_at IS NULL"));
        Assert.Equal(["demoted"], await sample.ListAsync("SELECT id FROM staff_account WHERE deactivated_at IS NULL"));
        Assert.Empty(await sample.ListAsync("SELECT id FROM staff_account WHERE id = 'demoted' AND is_admin"));
        var account = (await services.GetRequiredService<StaffAccountStore>().FindAsync("demoted", Cancellation))!;
        var role = Assert.Single(account.Roles);
        Assert.Equal(("tallying", "b"), (role.Role, Assert.Single(role.Campaigns)));
        Assert.True(account.HasLostRole(StaffAccount.AdminRole, BackupSample.Now));
        Assert.Equal(0xFF, Convert.FromBase64String(account.PasswordHash!)[0]);
        Assert.Empty(await sample.ListAsync("SELECT id FROM staff_passkey"));
        Assert.Equal(["unchanged"], await sample.ListAsync("SELECT id FROM webhook WHERE enabled"));
        Assert.Equal(
            ["disabled-printing", "profile"],
            await sample.ListAsync("SELECT name FROM organisation_setting ORDER BY name")
        );
        var organisation = await services.GetRequiredService<Organisations.OrganisationStore>().ReadAsync(Cancellation);
        Assert.Equal("https://b.example", organisation.Details.EmbeddingSites);
        var details = await services.GetRequiredService<OfficeDetailStore>().ListAsync(Cancellation);
        Assert.Equal([DetailAudience.Staff, DetailAudience.Office], details.Select(detail => detail.Audience));
    }

    private static async Task AssertTicketsAsync(IServiceProvider services, WithdrawalSample sample)
    {
        var rules = await sample.ReadStateAsync<EntryRulesHistory>("entry-rules", $"campaign:{Campaign}");
        Assert.True(rules.GetCurrent().Event.IsCalledOff);
        Assert.Equal([Campaign], await sample.ListAsync("SELECT campaign FROM tally_session WHERE is_called_off"));
        var revoked = await services.GetRequiredService<CertificateStore>().FindAsync(Revoked);
        Assert.True(revoked is { Content.Revoked: true, State.Revoked: true });
        Assert.True(await sample.FindTicketAsync(AddedAndRevoked) is { Revoked: true });
        Assert.True(await sample.FindTicketAsync(Blocked) is { Blocked: true, Revision: > 7 });
        Assert.True(await sample.FindTicketAsync(Deleted) is { Deleted: true, Revoked: true, Data: [] });
        Assert.True(await sample.FindTicketAsync(Unblocked) is { Blocked: true });
        Assert.True(await sample.FindTicketAsync(MovedAway) is { Revoked: true });
        Assert.True(await sample.FindTicketAsync(WithBarcodes) is { Barcodes: [{ Value: "kept" }] });
        Assert.Equal(["kept"], await sample.ListAsync("SELECT hash FROM tally_barcode"));
        Assert.Null(await sample.FindTicketAsync(Replacement));
        Assert.False(await services.GetRequiredService<TicketStore>().IsTransferredAsync(Revoked, Cancellation));
        var lost = Assert.Single(await services.GetRequiredService<LostTicketStore>().ListAllAsync(null, Cancellation));
        Assert.Equal(
            (Replacement, "Ada Lovelace", "ada@example.org", (Guid?)Revoked),
            (lost.Id, lost.Name, lost.Email, lost.ReplacedId)
        );
        var lifecycle = await services.GetRequiredService<CampaignLifecycleStore>().GetAsync(Campaign, Cancellation);
        Assert.True(lifecycle is { IsArchived: true, PostponedUntil: not null });
        var page = await services.GetRequiredService<SignUpPageStore>().FindEventAsync(Campaign, Cancellation);
        Assert.False(page!.Settings.IsPublished);
        Assert.Null((await sample.ReadStateAsync<ShopState>("shop", $"campaign:{Campaign}")).Access);
        Assert.Empty(await sample.ListAsync("SELECT campaign FROM tally_shop"));
    }

    private static async Task AssertReadersAsync(IServiceProvider services, WithdrawalSample sample)
    {
        var listed = await services.GetRequiredService<CampaignStore>().ListReadersAsync(Campaign, Cancellation);
        Assert.Equal(3, listed.Count());
        foreach (var row in listed)
        {
            var state = await sample.ReadStateAsync<ReaderInfo>("reader", $"reader:{row.Id:N}");
            Assert.Equal(ColumnTypes.ToJson(state), ColumnTypes.ToJson(row));
            Assert.Equal(row.Id != DemotedReader, row.ValidityEnd == BackupSample.Now);
        }

        var demoted = listed.Single(reader => reader.Id == DemotedReader);
        Assert.True(demoted is { Supervisor: false, WalkIns: null, ReadableMetadata: [], OfflineRoster: false });
        Assert.True(ReaderRules.HasOwnMetadataGrant(demoted));
        Assert.Equal((Zone.MainId, ReaderDirection.Entry), (demoted.ZoneId, demoted.Direction));
    }

    private static async Task AssertOtherModulesAsync(IServiceProvider services, WithdrawalSample sample)
    {
        var meeting = await sample.ReadStateAsync<MeetingState>("meeting", $"meeting:{WithdrawalSample.Meeting}");
        Assert.True(meeting is { Meeting.IsCancelled: true, Links: [{ Revoked: not null }, { Renewals: 1 }] });
        Assert.True(meeting.Links[1].IsSpent());
        Assert.True(meeting.HostLinkRenewals > 1);
        var lostMeeting = await sample.ReadStateAsync<MeetingState>("meeting", $"meeting:{AddedMeeting}");
        Assert.True(lostMeeting is { Meeting: null, HostLinkRenewals: > 3 });
        Assert.Single(await sample.ListAsync("SELECT id FROM meeting WHERE cancelled"));

        Assert.Equal("b", Assert.Single((await sample.ReadStateAsync<UserState>("user", "user:ada")).Devices).Id);
        Assert.Equal(["b"], await sample.ListAsync("SELECT device FROM push_subscriber"));
        Assert.Equal(["stays"], await sample.ListAsync("SELECT id FROM push_public_device"));
        Assert.Equal(["bob"], await sample.ListAsync("SELECT user_id FROM push_group_member"));
        Assert.Equal(["edited"], await sample.ListAsync("SELECT id FROM push_message WHERE NOT done"));
        Assert.Equal(
            ["deleted", "stopped"],
            await sample.ListAsync("SELECT id FROM push_message WHERE stopped ORDER BY id")
        );

        var dossiers = services.GetRequiredService<DossierStore>();
        foreach (var key in (string[])["1-1", "1-2", "1-3", "manual_2"])
        {
            var dossier = await dossiers.ReadAsync(key, Cancellation);
            Assert.True(dossier is { WithdrawnAt: not null, Permit.IsWithdrawn: true });

            // The undo of an import would delete the permit, and the next import would make it valid again.
            Assert.Empty(dossier.Imports);
        }

        var shortened = (await dossiers.ReadAsync("manual_1", Cancellation))!;
        Assert.Equal([new(new(2026, 3, 1), new(2026, 11, 30))], shortened.Permit!.ListTerms());
        var lengthened = (await dossiers.ReadAsync("manual_3", Cancellation))!;
        Assert.Equal([EarlierTerm, new(new(2026, 3, 1), new(2026, 12, 31))], lengthened.Record.ListTerms());

        Assert.True((await sample.ReadStateAsync<TerminalState>("terminal", "terminal:hall")).IsRemoved);
        var file = (await sample.ReadStateAsync<PrintFileState>("print-file", "print-file:PIN")).File!;
        Assert.True(file.ExpiresAt <= TimeProvider.System.GetUtcNow());
        Assert.Equal(["BLOCKED"], await sample.ListAsync("SELECT surname FROM print_member"));
        Assert.Equal(["3"], await sample.ListAsync("SELECT CAST(daily_sheets AS text) FROM print_limit"));
        Assert.Equal(["0"], await sample.ListAsync("SELECT CAST(sheets AS text) FROM print_release"));
        Assert.Equal(["stays"], await sample.ListAsync("SELECT id FROM print_printer WHERE surname = 'BLOCKED'"));
        Assert.Empty(await sample.ListAsync("SELECT id FROM print_printer WHERE mail IS NOT NULL"));
    }
}
