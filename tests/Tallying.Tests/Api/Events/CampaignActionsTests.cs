using Actors.Api.Auth;
using Actors.Api.Problems;

namespace Actors.Tallying.Tests.Api;

public sealed class CampaignActionsTests(TallyApi api) : IClassFixture<TallyApi>
{
    private static readonly Caller s_admin = new("1", "Ada", [Scopes.Admin]) { IsConsole = true };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private CampaignActions Actions => api.Services.GetRequiredService<CampaignActions>();

    [Theory]
    [InlineData("open", Needs.Exists | Needs.Editable, null)]
    [InlineData("unknown", Needs.Editable, null)]
    [InlineData("unknown", Needs.Stored | Needs.AnyState, "campaign_unknown")]
    [InlineData("unknown", Needs.Exists | Needs.Open, "campaign_unknown")]
    [InlineData("archived", Needs.Open, null)]
    [InlineData("archived", Needs.Editable, "campaign_archived")]
    [InlineData("anonymised", Needs.Exists | Needs.AnyState, null)]
    [InlineData("anonymised", Needs.Open, "campaign_anonymised")]
    [InlineData("anonymised", Needs.Editable, "campaign_anonymised")]
    [InlineData("deleting", Needs.Stored | Needs.Open, "campaign_deleted")]
    [InlineData("deleting", Needs.Exists | Needs.Open, "campaign_unknown")]
    public async Task Run_InEachState_RunsOnlyIfItsNeedsAreMet(string state, Needs needs, string? refusal)
    {
        var slug = await CreateCampaignAsync(state);
        var hasRun = false;

        var code = await FindRefusalAsync(() =>
            Actions.RunAsync(s_admin, TallyAudit.SaveZone, slug, Needs.Write | needs, _ =>
            {
                hasRun = true;
                return Task.FromResult(true);
            })
        );

        Assert.Equal(refusal, code);
        Assert.Equal(refusal is null, hasRun);
    }

    [Theory]
    [InlineData("tally.write@nowhere", Needs.Write, true)]
    [InlineData("tally.write@other", Needs.Write, false)]
    [InlineData("tally.read@nowhere", Needs.Write, false)]
    [InlineData("tally.desk@nowhere", Needs.Write, false)]
    [InlineData("tally.desk@nowhere", Needs.Write | Needs.OrDesk, true)]
    [InlineData("tally.desk@other", Needs.Write | Needs.OrDesk, false)]
    [InlineData("tally.admin@nowhere", Needs.Admin | Needs.AllCampaigns, false)]
    [InlineData("tally.admin", Needs.Admin | Needs.AllCampaigns, true)]
    public async Task Authorize_ForAnUnknownCampaign_ChecksTheScopeFirst(string scope, Needs needs, bool isAllowed)
    {
        var caller = new Caller("2", "Bob", [scope]);

        var code = await FindRefusalAsync(() => Actions.AuthorizeAsync(caller, "nowhere", needs | Needs.Exists));

        Assert.Equal(isAllowed ? "campaign_unknown" : Problem.MissingScope.Code, code);
    }

    [Fact]
    public async Task Run_WithALimitedScope_DoesNotWidenItForTheAction()
    {
        var caller = new Caller("2", "Bob", ["tally.write@gala"]);

        var inner = await Actions.RunAsync(caller, TallyAudit.SaveZone, "gala", Needs.Write | Needs.AnyState, access =>
            Task.FromResult(access.Caller)
        );

        Assert.False(inner.HasScope(TallyScopes.Write, "other"));
    }

    [Theory]
    [InlineData(Needs.Write | Needs.Exists)]
    [InlineData(Needs.Open)]
    [InlineData(Needs.Read | Needs.Write | Needs.Open)]
    public Task Run_WithoutOneScopeAndAState_Throws(Needs needs) =>
        Assert.ThrowsAsync<ArgumentException>(() =>
            Actions.RunAsync(s_admin, TallyAudit.SaveZone, "gala", needs, Task.FromResult)
        );

    [Fact]
    public async Task Run_ThatFailsInTheConsole_IsAuditedAndClearsTheCache()
    {
        var cache = api.Services.GetRequiredService<PollCache>();
        await ReadAsync("old");

        await FindRefusalAsync(() =>
            Actions.RunAsync<bool>(s_admin, TallyAudit.SaveZone, "half-done", Needs.Write | Needs.AnyState, _ =>
                throw new ProblemException(Problem.Conflict)
            )
        );

        Assert.Equal("new", await ReadAsync("new"));
        using var admin = api.CreateClientWithToken();
        var row = (await admin.WaitForAuditRecordAsync("half-done"))["items"]![0]!;
        Assert.Equal(("tally.save_zone", "SaveZone"), ((string?)row["action"], (string?)row["what"]));
        Assert.Equal("409", (string?)row["outcome"]);

        Task<string> ReadAsync(string value) =>
            cache.ReadAsync(s_admin, "key", TimeSpan.FromHours(1), _ => Task.FromResult(value), Cancellation);
    }

    [Fact]
    public async Task RotateKey_InAnAnonymisedCampaign_IsRefused()
    {
        var slug = await CreateCampaignAsync("anonymised");
        var service = api.Services.GetRequiredService<CampaignService>();

        Assert.Equal("campaign_anonymised", await FindRefusalAsync(() => service.RotateKeyAsync(s_admin, slug)));
    }

    [Fact]
    public async Task SendNewTicket_InAnArchivedCampaign_IsRefused()
    {
        var slug = await CreateCampaignAsync("archived");
        var service = api.Services.GetRequiredService<PassIssueService>();

        var code = await FindRefusalAsync(() => service.SendNewTicketAsync(s_admin, slug, Guid.NewGuid()));

        Assert.Equal("campaign_archived", code);
    }

    private static async Task<string?> FindRefusalAsync(Func<Task> action) =>
        await Record.ExceptionAsync(action) is { } exception
            ? Assert.IsType<ProblemException>(exception).Problem.Code
            : null;

    private async Task<string> CreateCampaignAsync(string state)
    {
        if (state == "unknown")
        {
            return "nowhere";
        }

        using var campaign = await api.NewCampaignAsync();
        var grain = api.Services.GetRequiredService<IGrainFactory>().GetCampaignGrain(campaign.Slug);
        await grain.SetArchivedAsync(state == "archived");
        if (state is "anonymised" or "deleting")
        {
            // No erasure is requested, so the campaign stays in this stage.
            await grain.CloseAsync(state == "deleting" ? CampaignErasure.Deletion : CampaignErasure.Anonymisation);
        }

        return campaign.Slug;
    }
}
