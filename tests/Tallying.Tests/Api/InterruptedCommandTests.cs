using Orleans.Concurrency;

namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Tests staff operations that run at the same time as another operation, or that are cut short by an API failure.
/// </summary>
public sealed class InterruptedCommandTests(InterruptedCommandTests.InterceptedApi api)
    : IClassFixture<InterruptedCommandTests.InterceptedApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RenameReader_WhileItIsBeingEnded_DoesNotReopenIt()
    {
        using var campaign = await api.NewCampaignAsync();
        var readers = $"/api/campaigns/{campaign.Slug}/readers";
        var reader = $"{readers}/{await campaign.NewReaderAsync()}";
        api.CommandInterceptor.RunBeforeNextCommand(() => PostAsync(campaign, $"{reader}/end"));

        using var renamed = await campaign.StaffClient.PatchAsJsonAsync(reader, new { name = "North" }, Cancellation);

        var line = (await GetAsync(campaign, readers))["items"]![0]!;
        Assert.Equal("North", (string?)line["name"]);
        Assert.Equal("ended", (string?)line["status"]);
    }

    [Fact]
    public async Task CreateCampaign_WhenAnotherRequestCreatesItFirst_IsRefused()
    {
        using var campaign = await api.NewCampaignAsync();
        api.CommandInterceptor.RunBeforeNextCommand(() => PostAsync(campaign, "/api/campaigns", new { name = "Gala" }));

        using var second = await campaign.StaffClient.PostAsJsonAsync(
            "/api/campaigns",
            new { name = "GALA" },
            Cancellation
        );

        Assert.Equal(HttpStatusCode.Conflict, second.StatusCode);
        Assert.Equal("Gala", (string?)(await GetAsync(campaign, "/api/campaigns/gala"))["name"]);
    }

    [Fact]
    public async Task SaveCampaign_WhenTheApiFailsAfterItsFirstGrainCall_StillSavesAllSettings()
    {
        using var campaign = await api.NewCampaignAsync();
        var body = new
        {
            name = "Market",
            capacity = 5,
            offlineRoster = true,
        };

        await api.CommandInterceptor.FailAfterFirstCommandAsync(async () =>
        {
            using var response = await campaign.StaffClient.PutAsJsonAsync(
                $"/api/campaigns/{campaign.Slug}",
                body,
                Cancellation
            );
        });

        var saved = await api.Services.GetRequiredService<IGrainFactory>().GetCampaignGrain(campaign.Slug).GetAsync();
        Assert.Equal("Market", saved!.Name);
        Assert.Equal(5, saved.Capacity);
        Assert.True(saved.Doors?.OfflineRoster);
    }

    [Fact]
    public async Task ReplaceCertificate_WhenTheApiFailsAfterItsFirstGrainCall_StillIssuesTheNewTicket()
    {
        using var campaign = await api.NewCampaignAsync();
        var certificates = $"/api/campaigns/{campaign.Slug}/certificates";
        var lost = await campaign.NewCertificateAsync();

        await api.CommandInterceptor.FailAfterFirstCommandAsync(() =>
            PostAsync(campaign, $"{certificates}/{lost}/replace")
        );

        var attendee = Assert.Single((await GetAsync(campaign, certificates))["items"]!.AsArray())!;
        Assert.Equal("expected", (string?)attendee["status"]);
        Assert.NotEqual(lost, (string?)attendee["id"]);
    }

    [Fact]
    public async Task Import_AttendeeEditedMeanwhile_KeepsTheEdit()
    {
        using var campaign = await api.NewCampaignAsync();
        var ada = await campaign.NewCertificateAsync();
        var edit = new { data = new { name = "Ada" }, metadata = new { seat = "14" } };
        api.CommandInterceptor.RunBeforeNextCommand(() =>
            PostAsync(campaign, $"/qrcode/{campaign.Slug}/save-certificate/{ada}", edit)
        );
        using var file = TallyCampaign.CreateJsonContent("Name;E-mail\nAda;ada@example.org\n", "text/csv");

        using var imported = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/import".ToUri(),
            file,
            Cancellation
        );

        var certificate = await GetAsync(campaign, $"/api/campaigns/{campaign.Slug}/certificates/{ada}");
        Assert.Equal("14", (string?)certificate["metadata"]!["seat"]);
    }

    private static async Task<JsonNode> GetAsync(TallyCampaign campaign, string path) =>
        (await campaign.StaffClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!;

    private static async Task PostAsync(TallyCampaign campaign, string path, object? body = null)
    {
        using var response = await campaign.StaffClient.PostAsJsonAsync(path, body, Cancellation);
    }

    /// <summary>An API fixture in which a test can delay or fail the grain calls that change data.</summary>
    public sealed class InterceptedApi : TallyApi
    {
        public InterceptedApi() =>
            ConfigureServices = services => services.AddSingleton<IOutgoingGrainCallFilter>(CommandInterceptor);

        internal CommandFilter CommandInterceptor { get; } = new();
    }

    /// <summary>
    /// Intercepts commands, which are the API's calls to tallying grains that change data. Calls between grains are not
    /// affected.
    /// </summary>
    internal sealed class CommandFilter : IOutgoingGrainCallFilter
    {
        private Func<Task>? _beforeCommand;

        public async Task Invoke(IOutgoingGrainCallContext context)
        {
            var isFromApi = context.SourceId is not { } source || source.IsClient();
            if (isFromApi && _beforeCommand is { } beforeCommand && IsTallyingCommand(context))
            {
                await beforeCommand();
            }

            await context.Invoke();
        }

        /// <summary>Delays the next command until another operation has completed.</summary>
        public void RunBeforeNextCommand(Func<Task> operation) =>
            _beforeCommand = () =>
            {
                _beforeCommand = null;
                return operation();
            };

        /// <summary>Runs an operation, lets its first command through, and makes every later command fail.</summary>
        public async Task FailAfterFirstCommandAsync(Func<Task> operation)
        {
            var count = 0;
            _beforeCommand = () =>
                Interlocked.Increment(ref count) == 1
                    ? Task.CompletedTask
                    : Task.FromException(new IOException("The API process failed."));
            try
            {
                await operation();
            }
            finally
            {
                _beforeCommand = null;
            }
        }

        /// <summary>
        /// Returns whether the call changes a tallying grain. Read-only methods are recognized by their
        /// <c>[AlwaysInterleave]</c> attribute.
        /// </summary>
        private static bool IsTallyingCommand(IOutgoingGrainCallContext context) =>
            context.InterfaceMethod is { DeclaringType.Namespace: "Actors.Tallying" } method
            && !method.IsDefined(typeof(AlwaysInterleaveAttribute), inherit: false);
    }
}
