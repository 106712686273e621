using Actors.Organisations;

namespace Actors.Permits.Tests.Rules;

/// <summary>Tests who gets the morning email, and what it says when its turn in the queue comes.</summary>
public sealed class InstructorMailsTests
{
    private const string Ann = "ann@dreets.gouv.fr";

    private readonly TestClock _time = new();
    private readonly IServiceProvider _stores = TestStorage.CreateStore<IServiceProvider>();
    private readonly IOptions<PermitOptions> _options = Options.Create(new PermitOptions());

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private DateTimeOffset Now => _time.GetUtcNow();

    private TestOutbox Outbox => field ??= new(_time);

    private DossierStore Dossiers => _stores.GetRequiredService<DossierStore>();

    private InstructorMailSettings Settings =>
        new(
            _stores.GetRequiredService<SettingStore>(),
            _stores.GetRequiredService<AlertStore>(),
            _stores.GetRequiredService<StaffRecipients>(),
            new(),
            _options
        );

    private InstructorMails Mails =>
        new(
            Settings,
            _stores.GetRequiredService<AlertStore>(),
            Outbox.Queue,
            Outbox.Store,
            new(),
            new(_stores.GetRequiredService<DossierSourceStore>(), _options),
            new(
                new(
                    new Grains.ScriptedDossierSource(),
                    _stores.GetRequiredService<DossierSourceStore>(),
                    _options,
                    _time,
                    Microsoft.Extensions.Logging.Abstractions.NullLogger<DossierSynchronizer>.Instance
                ),
                AlertRuleSamples.CreateCalendar(),
                _options,
                _time
            ),
            OrganisationProvider.Fixed(
                new() { DefaultLanguage = Language.English, PublicUrl = "https://office.example" }
            ),
            AlertRuleSamples.CreateCalendar(),
            _time
        );

    [Fact]
    public async Task Queue_ByDefault_SendsNothingAndSaysWhy()
    {
        await AddAsync(1, [Ann]);

        Assert.Equal(new(Done: 0, RunNote.InstructorMailsOff), await Mails.QueueAsync(Now, Cancellation));
        Assert.Empty(await ClaimAsync());
    }

    [Fact]
    public async Task Queue_ForAnInstructorWhoHasLeft_CountsOnlyTheOthers()
    {
        await AddAsync(1, [Ann, "bob@dreets.gouv.fr"]);
        await FormerColleague.AddAsync(_stores, "Bob@DREETS.gouv.fr", Cancellation);
        await Settings.SaveAsync(isEnabled: true, Cancellation);

        Assert.Equal(1, (await Mails.QueueAsync(Now, Cancellation)).Done);
        Assert.Equal(Ann, Assert.Single(await ClaimAsync()).Mail.To[0].Address);
    }

    [Fact]
    public async Task Review_WhileTheSourceIsLate_SaysSo()
    {
        _options.Value.Source = new("http://kinto.invalid");
        await AddAsync(1, [Ann]);
        await Settings.SaveAsync(isEnabled: true, Cancellation);
        await Mails.QueueAsync(Now, Cancellation);

        var mail = await Mails.ReviewAsync(Assert.Single(await ClaimAsync()), Cancellation);

        Assert.Contains("may already have been dealt with", mail!.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Queue_Twice_EmailsEachCurrentInstructorInTheStaffDomainsOnce()
    {
        await AddAsync(
            1,
            [
                "not an address@dreets.gouv.fr",
                "eve@notdreets.gouv.fr",
                "eve@dreets.gouv.fr.example.org",
                "eve@dr\u0435ets.gouv.fr",
                "\"eve@dreets.gouv.fr\" <eve@example.org>",
                "eve%example.org@dreets.gouv.fr",
                "example.org!eve@dreets.gouv.fr",
                "=?utf-8?q?eve=40example.org?=@dreets.gouv.fr",
                "ANN@dreets.gouv.fr",
                "bob@idf.dreets.gouv.fr",
            ]
        );
        await AddAsync(2, [Ann]);
        await AddAsync(3, ["done@dreets.gouv.fr"], alert => alert with { HandledAt = Now });
        await AddAsync(4, ["sample@dreets.gouv.fr"], group: new(SampleIds.Create(Guid.NewGuid()), "Sample"));
        await Settings.SaveAsync(isEnabled: true, Cancellation);

        Assert.Equal(new(Done: 2, RunNote.InstructorsOutsideDomains), await Mails.QueueAsync(Now, Cancellation));
        Assert.Equal(0, (await Mails.QueueAsync(Now, Cancellation)).Done);

        var recipients = (await ClaimAsync()).Select(waiting => Assert.Single(waiting.Mail.To).Address);
        Assert.Equal([Ann, "bob@idf.dreets.gouv.fr"], recipients.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Email_HasOnlyOwnAlertsToDo_OldestFirst_WithoutNamesOrComments()
    {
        await AddAsync(10, [Ann]);
        await AddAsync(20, [Ann]);
        await AddAsync(30, ["eve@example.org"]);
        await AddAsync(40, [Ann], alert => alert with { HandledAt = Now });
        await AddAsync(50, [Ann], alert => alert with { SnoozedUntil = Now.AddDays(1) });
        await AddAsync(60, [Ann], alert => alert with { ClosedAt = Now });

        var mail = await Mails.ReviewAsync(await QueueAsync(), Cancellation);

        Assert.Equal("2 alerts to handle", mail?.Subject);
        Assert.Matches("(?s)123-20 · 20 days\nhttps://[^\n]*/dossiers/20\n123-10 · 10 days.*mine=true", mail!.Text);
        Assert.DoesNotContain("Lovelace", mail.Text + mail.Html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Email_WithManyAlerts_ListsTheOldestAndCountsTheOthers()
    {
        foreach (var number in Enumerable.Range(1, InstructorMails.MaxListedAlerts + 2))
        {
            await AddAsync(number, [Ann]);
        }

        var mail = await Mails.ReviewAsync(await QueueAsync(), Cancellation);

        Assert.Equal(InstructorMails.MaxListedAlerts, mail!.Text.AsSpan().Count("/dossiers/"));
        Assert.Contains("2 more recent alerts are not listed.", mail.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task WaitingEmail_HasNoCopyOfADossier_AndFollowsItsErasure()
    {
        await AddAsync(777, [Ann]);
        await AddAsync(888, [Ann]);
        var waiting = await QueueAsync();
        Assert.DoesNotContain("123-777", JsonSerializer.Serialize(waiting.Mail), StringComparison.Ordinal);

        await Dossiers.DeleteAsync("123-777", version: 1, Cancellation);
        Assert.Equal("1 alert to handle", (await Mails.ReviewAsync(waiting, Cancellation))?.Subject);

        await Dossiers.DeleteAsync("123-888", version: 1, Cancellation);
        Assert.Null(await Mails.ReviewAsync(waiting, Cancellation));
    }

    [Theory]
    [InlineData("the next day")]
    [InlineData("switched off")]
    [InlineData("other domains")]
    public async Task WaitingEmail_NoLongerWanted_IsRecalled(string change)
    {
        await AddAsync(1, [Ann]);
        var waiting = await QueueAsync();

        _time.Advance(TimeSpan.FromDays(change is "the next day" ? 1 : 0));
        await Settings.SaveAsync(isEnabled: change is not "switched off", Cancellation);
        _options.Value.StaffDomains = [change is "other domains" ? "example.org" : "dreets.gouv.fr"];

        Assert.Null(await Mails.ReviewAsync(waiting, Cancellation));
    }

    [Theory]
    [InlineData(false, "bob@roads.town.example")]
    [InlineData(true, "eve@example.org")]
    public async Task Queue_WithDomainsFromTheConsole_UsesThemUnlessOthersAreConfigured(
        bool isConfigured,
        string address
    )
    {
        await AddAsync(1, [Ann, "bob@roads.town.example", "eve@example.org"]);
        await Settings.SaveDomainsAsync(["town.example"], Cancellation);
        if (isConfigured)
        {
            _options.Value.StaffDomains = ["example.org"];
        }

        var mail = await Mails.ReviewAsync(await QueueAsync(), Cancellation);

        Assert.Equal(address, mail?.To.Single().Address);
    }

    private async Task<WaitingMail> QueueAsync()
    {
        await Settings.SaveAsync(isEnabled: true, Cancellation);
        await Mails.QueueAsync(Now, Cancellation);
        return Assert.Single(await ClaimAsync());
    }

    private async Task<IEnumerable<WaitingMail>> ClaimAsync() =>
        (await Outbox.Store.ClaimDueAsync(Now, Now, limit: 10, Cancellation)).Select(mail => mail.ToWaiting());

    /// <summary>Adds a dossier that has been under review for as many days as its number says.</summary>
    private async Task AddAsync(
        int number,
        ImmutableArray<string> instructors,
        Func<PermitAlert, PermitAlert>? change = null,
        DossierGroup? group = null
    )
    {
        var dossier = new Dossier
        {
            Key = $"123-{number}",
            Group = group ?? PermitSample.ParisDepartment,
            LastName = "Lovelace",
            ReceivedAt = Now.AddDays(-number),
            Instructors = instructors,
            InstructorsHistory = ["former@dreets.gouv.fr"],
        };
        var alert = AlertLifecycle.Update([], dossier, [AlertCode.ReceivedTooLong], Now)[0] with
        {
            Comment = "Called Ms Lovelace",
        };
        var stored = StoredDossier.From(old: null, dossier, Now);
        await Dossiers.WriteAsync(stored with { Version = 1, Alerts = [change?.Invoke(alert) ?? alert] }, Cancellation);
    }
}
