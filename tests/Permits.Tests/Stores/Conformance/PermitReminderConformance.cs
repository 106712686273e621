using Actors.Organisations;

namespace Actors.Permits.Tests.Stores;

public abstract class PermitReminderConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Key = "manual_100001";

    private static DateOnly Today => DateOnly.FromDateTime(PermitSample.Noon.UtcDateTime);

    private static PermitEntry Expiring =>
        new("Iris", "Lamb", BirthDate: null, Today.AddMonths(-11), Today.AddDays(20), Reference: "RP-7")
        {
            Email = "iris@example.org",
        };

    private static PermitEntry Renewed => Expiring with { Starts = Today.AddDays(21), Ends = Today.AddDays(385) };

    private PermitReminderStore Reminders => Storage.GetService<PermitReminderStore>();

    private DossierStore Dossiers => Storage.GetService<DossierStore>();

    private MailStore Mails => Storage.GetService<MailStore>();

    [Fact]
    public async Task FailedEmail_OfAnAlert_OutlastsTheMailQueue()
    {
        await SaveAsync(Expiring);
        var now = Storage.Clock.GetUtcNow();
        var failed = new PermitAlert
        {
            Key = Key,
            Code = AlertCode.EndMissing,
            Group = new("75", "Paris"),
            OpenedAt = now,
        };
        var reopened = failed with { OpenedAt = now.AddDays(1) };
        var row = $"{PermitMailIds.ForAlert(Key, failed)}>iris@example.org";
        await Mails.EnqueueAsync(row, [1], now, Cancellation);

        await Mails.MarkFailedAsync(row, "550", retryAt: null, Cancellation);
        await Mails.DeleteFinishedAsync(now.AddDays(1), 10, Cancellation);

        var hasFailed = await Storage.GetService<FailedPermitMails>().ReadAsync([failed, reopened], Cancellation);
        Assert.Equal((true, false), (hasFailed(failed), hasFailed(reopened)));
    }

    [Fact]
    public async Task Reminder_OfAPermitWithAKind_HasTheKindsText_AndNoneIsPlannedWithoutAnEnd()
    {
        var kind = new PermitKind("terrace", "Terrace") { ReminderText = "Bring a plan." };
        await Storage.GetService<PermitKindStore>().ChangeAsync(kinds => kinds.Add(kind), Cancellation);
        await SaveAsync(Expiring with { Kind = kind.Id });
        await SaveAsync(Expiring with { Kind = kind.Id, Ends = PermitTerm.NoEnd }, "manual_2");
        await SwitchOnAsync();

        Assert.Empty(await Reminders.FindCurrentAsync(["manual_2"], Today, Cancellation));
        Assert.Equal(1, await RunAsync());
        var mail = Encoding.UTF8.GetString(Assert.Single(await ClaimMailsAsync()).Payload);
        Assert.Contains("Bring a plan.", mail, StringComparison.Ordinal);
        Assert.DoesNotContain("Come to desk 4.", mail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ExpiringPermits_AreListedAndReminded_UnlessRenewedOrWithdrawn()
    {
        await SaveAsync(Expiring with { Ends = Today.AddDays(30) });
        await SaveAsync(Expiring with { Email = null, Ends = Today }, "manual_2");
        await SaveAsync(Expiring with { Starts = Today }, "manual_3");
        await SaveAsync(Expiring, "sample_4");
        await SaveAsync(Expiring with { Ends = Today.AddDays(31) }, "manual_5");
        await SaveAsync(Expiring with { Ends = Today.AddDays(-1) }, "manual_6");
        await SaveAsync(Renewed with { Ends = Today.AddDays(28) }, "manual_7");
        await SaveAsync(Expiring, "manual_8", isWithdrawn: true);

        var register = Storage.GetService<PermitRegister>();
        var listed = await register.SearchAsync(PermitFilter.Expiring, Today, new(), Cancellation);
        Assert.Equal(["manual_2", "manual_3", "sample_4", Key], listed.Items.Select(permit => permit.Record.Key));
        Assert.Equal(1, await Reminders.CountDueAsync(Today, Cancellation));
        Assert.Equal(0, await RunAsync());
        Assert.Null(await FindStateAsync());

        await SwitchOnAsync();
        Assert.Equal(1, await RunAsync());
        var mail = Encoding.UTF8.GetString(Assert.Single(await ClaimMailsAsync()).Payload);
        Assert.Contains("RP-7", mail, StringComparison.Ordinal);
        Assert.Contains("Come to desk 4.", mail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reminder_IsInTheHoldersLanguage()
    {
        await SaveAsync(Expiring with { Locale = "en" });
        await SwitchOnAsync();

        await RunAsync();

        var mail = Encoding.UTF8.GetString(Assert.Single(await ClaimMailsAsync()).Payload);
        Assert.Contains("Your permit expires", mail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reminder_IsSentOncePerTerm_EvenAfterACorrectionAndTheQueuesRetention()
    {
        await QueueAsync();
        Assert.Equal(0, await RunAsync());
        await Mails.MarkSentAsync(Assert.Single(await ClaimMailsAsync()).Id, Cancellation);
        await Reminders.SettleAsync(Today, Cancellation);
        Assert.Equal(1, await Mails.DeleteFinishedAsync(Storage.Clock.GetUtcNow().AddDays(9), 10, Cancellation));

        await SaveAsync(Expiring with { Ends = Today.AddDays(19) });
        Assert.Equal(0, await RunAsync());
        Assert.Equal(ExpiryReminderState.Sent, await FindStateAsync());

        await SaveAsync(Renewed);
        Assert.Equal(ExpiryReminderState.Planned, await FindStateAsync());
        Assert.Equal(1, await RunAsync(daysLater: 355));
        Assert.Equal(2, (await Reminders.ListHistoryAsync(Key, Cancellation)).Length);

        Assert.True(await Dossiers.DeleteAsync(Key, version: 3, Cancellation));
        Assert.Empty(await Reminders.ListHistoryAsync(Key, Cancellation));
    }

    [Theory]
    [InlineData("renewed")]
    [InlineData("withdrawn")]
    [InlineData("address removed")]
    [InlineData("deleted")]
    [InlineData("expired")]
    [InlineData("switched off")]
    public async Task QueuedReminder_ThatNoLongerApplies_IsNotSent(string change)
    {
        await QueueAsync();

        var changing = change switch
        {
            "renewed" => SaveAsync(Renewed),
            "withdrawn" => SaveAsync(Expiring, isWithdrawn: true),
            "address removed" => SaveAsync(Expiring with { Email = null }),
            "deleted" => Dossiers.DeleteAsync(Key, version: 1, Cancellation).AsTask(),
            "expired" => Reminders.SettleAsync(Expiring.Ends.AddDays(1), Cancellation),
            _ => Reminders.SaveSettingsAsync(new(IsEnabled: false), Cancellation),
        };
        await changing;

        Assert.Null(await ReviewAsync());
        Assert.Empty(await Reminders.ListHistoryAsync(Key, Cancellation));
    }

    [Fact]
    public async Task QueuedReminder_PermitCorrected_IsSentWithTheNewValues()
    {
        await QueueAsync();

        await SaveAsync(Expiring with { Reference = "RP-8" });

        Assert.Contains("RP-8", (await ReviewAsync())?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task QueuedReminder_SentAfterAnOutage_HasThatDay()
    {
        await QueueAsync();

        Assert.NotNull(await ReviewAsync(daysLater: 2));

        Assert.Equal(Today.AddDays(2), Assert.Single(await Reminders.ListHistoryAsync(Key, Cancellation)).Day);
    }

    [Fact]
    public async Task QueuedReminder_TurnComesAfterTheLastDay_IsNeitherSentNorFailed()
    {
        await QueueAsync();

        Assert.Null(await ReviewAsync(daysLater: 21));
        Assert.Empty(await Reminders.ListHistoryAsync(Key, Cancellation));
    }

    [Fact]
    public async Task FailedReminder_IsSentAgainOnlyToACorrectedAddress()
    {
        await QueueAsync();
        await Mails.MarkFailedAsync(Assert.Single(await ClaimMailsAsync()).Id, "550", retryAt: null, Cancellation);
        await SaveAsync(Expiring with { Purpose = "Parking" });
        Assert.Equal(ExpiryReminderState.Failed, await FindStateAsync());
        Assert.Equal(0, await RunAsync());

        await SaveAsync(Expiring with { Email = "lamb@example.org" });
        await RunAsync();

        Assert.EndsWith(">lamb@example.org", Assert.Single(await ClaimMailsAsync()).Id, StringComparison.Ordinal);
    }

    private Task SwitchOnAsync() => Reminders.SaveSettingsAsync(new(IsEnabled: true, "Come to desk 4."), Cancellation);

    private async Task QueueAsync()
    {
        await SaveAsync(Expiring);
        await SwitchOnAsync();
        Assert.Equal(1, await RunAsync());
    }

    private PermitReminders CreateJob(int daysLater) =>
        new(
            Reminders,
            Storage.GetService<PermitRegister>(),
            Storage.GetService<PermitKindStore>(),
            new MailQueue(Mails, Storage.GetService<Tables>().Signals, TimeProvider.System),
            OrganisationProvider.Fixed(new OrganisationProfile()),
            new WorkCalendar(Options.Create(new PermitOptions()), Options.Create(new PublicOptions())),
            new FakeTimeProvider(PermitSample.Noon.AddDays(daysLater))
        );

    private Task<long> RunAsync(int daysLater = 0) =>
        CreateJob(daysLater).QueueDueAsync(PermitSample.Noon.AddDays(daysLater), Cancellation);

    /// <summary>Returns what would be sent for the one email in the queue.</summary>
    private async Task<OutgoingMail?> ReviewAsync(int daysLater = 0) =>
        await CreateJob(daysLater).ReviewAsync(Assert.Single(await ClaimMailsAsync()).ToWaiting(), Cancellation);

    private ValueTask<ImmutableArray<QueuedMail>> ClaimMailsAsync() =>
        Mails.ClaimDueAsync(PermitSample.Noon, PermitSample.Noon.AddMinutes(1), 10, lastMailing: "", Cancellation);

    private async Task<ExpiryReminderState?> FindStateAsync() =>
        (await Reminders.FindCurrentAsync([Key], Today, Cancellation)).GetValueOrDefault(Key)?.State;

    private async Task SaveAsync(PermitEntry entry, string key = Key, bool isWithdrawn = false)
    {
        var old = await Dossiers.ReadAsync(key, Cancellation);
        var record = ManualPermits.Complete(ManualPermits.ToDossier(key, entry), old, PermitSample.Noon);
        var stored = StoredDossier.From(old, record, PermitSample.Noon) with
        {
            Version = (old?.Version ?? 0) + 1,
            WithdrawnAt = isWithdrawn ? PermitSample.Noon : null,
        };
        Assert.True(await Dossiers.WriteAsync(stored, Cancellation));
    }
}
