using Actors.Organisations;

namespace Actors.Permits.Tests.Grains;

/// <summary>A test cluster for the permit back office, with a fake clock and recorded mails.</summary>
internal sealed class PermitWorld : IAsyncDisposable
{
    private readonly TimeSpan _clockStep;

    private PermitWorld(GrainCluster cluster, RecordedMails mails, ScriptedDossierSource source, TimeSpan step)
    {
        Cluster = cluster;
        Mails = mails;
        DossierSource = source;
        _clockStep = step;
    }

    public GrainCluster Cluster { get; }

    public PermitOptions Settings => Cluster.Services.GetRequiredService<IOptions<PermitOptions>>().Value;

    public RecordedMails Mails { get; }

    public ScriptedDossierSource DossierSource { get; }

    public DateTimeOffset Now => Cluster.Services.GetRequiredService<TimeProvider>().GetUtcNow();

    private bool OwnsCluster { get; init; } = true;

    /// <param name="configure">Changes the settings.</param>
    /// <param name="usesRealSource">Whether to use a source over HTTP instead of <see cref="DossierSource"/>.</param>
    /// <param name="storage">Intercepts the reads and writes of grain state.</param>
    public static async Task<PermitWorld> StartAsync(
        Action<PermitOptions>? configure = null,
        bool usesRealSource = false,
        StorageInterceptor? storage = null,
        string? language = null
    )
    {
        var (mails, source) = (new RecordedMails(), new ScriptedDossierSource());
        var settings = new PermitOptions();
        configure?.Invoke(settings);
        var cluster = await GrainCluster.StartAsync(options =>
        {
            options.ConfigureServices = services =>
            {
                services.AddSingleton(Options.Create(settings));
                services.AddSingleton<IPermitMailer>(mails);

                // The cluster's shared stores do not see these settings.
                services.AddSingleton<DossierSourceStore>();
                storage?.Install(services);
                if (language is not null)
                {
                    var profile = new OrganisationProfile { DefaultLanguage = Languages.Choose([language]) };
                    services.AddSingleton(OrganisationProvider.Fixed(profile));
                }

                if (!usesRealSource)
                {
                    services.AddSingleton<IDossierSourceProvider>(source);
                }
            };
        });
        // With a real source, keep the fake clock still while a test waits. Advancing it would time out the requests.
        return new PermitWorld(cluster, mails, source, usesRealSource ? TimeSpan.Zero : TimeSpan.FromSeconds(5));
    }

    /// <summary>Returns a world on the same cluster. Disposing it leaves the cluster running.</summary>
    public PermitWorld Share() => new(Cluster, Mails, DossierSource, _clockStep) { OwnsCluster = false };

    public IDossierGrain GetDossierGrain(SampleDossier dossier) => Cluster.Grains.GetDossierGrain(dossier.Key);

    public IPermitJobGrain GetPermitJobGrain(string name) => Cluster.Grains.GetPermitJobGrain(name);

    /// <summary>Saves a dossier as if it had just been imported.</summary>
    public async Task<SaveDossierStatus> SaveDossierAsync(SampleDossier dossier)
    {
        using var document = JsonDocument.Parse(dossier.ToString());
        var (record, problem) = Cluster.Services.GetRequiredService<DossierReader>().Read(document.RootElement);
        Assert.Null(problem);
        return await GetDossierGrain(dossier).SaveAsync(record!, isBulk: false);
    }

    /// <summary>Returns the codes of a dossier's open alerts, separated by spaces.</summary>
    public async Task<string> GetOpenAlertCodesAsync(SampleDossier dossier) =>
        string.Join(
            ' ',
            (await GetDossierGrain(dossier).GetAsync())!
                .Alerts.Where(alert => alert.ClosedAt is null)
                .Select(alert => (int)alert.Code)
        );

    public async Task<PermitAlert> GetAlertAsync(SampleDossier dossier, AlertCode code) =>
        (await GetDossierGrain(dossier).GetAsync())!.Alerts.Single(alert => alert.Code == code);

    public async Task<Permit?> FindPermitAsync(long number)
    {
        var permits = Cluster.Services.GetRequiredService<PermitStore>();
        return (await permits.ListAsync(number, TestContext.Current.CancellationToken)).FirstOrDefault();
    }

    /// <summary>
    /// Advances the clock by the given time, and then far enough for the periodic dossier check to run.
    /// </summary>
    public void Advance(TimeSpan time)
    {
        Cluster.Clock.Advance(time);
        Cluster.Clock.Advance(TimeSpan.FromSeconds(5));
    }

    /// <summary>Advances the clock in steps, which runs the background jobs, until the condition is true.</summary>
    public Task AdvanceUntilAsync(Func<Task<bool>> condition) =>
        Cluster.AdvanceUntilAsync(condition, _clockStep, TestContext.Current.CancellationToken);

    /// <summary>Returns the finished runs of a schedule, newest first.</summary>
    public async Task<IReadOnlyList<ScheduleRun>> GetFinishedRunsAsync(string schedule) =>
        [
            .. (
                await Cluster
                    .Services.GetRequiredService<ScheduleRunStore>()
                    .ListAsync(schedule, int.MaxValue, TestContext.Current.CancellationToken)
            ).Where(run => run.Ended is not null),
        ];

    /// <summary>Runs a schedule and waits for the run to finish.</summary>
    public async Task<ScheduleRun> RunScheduleAsync(string schedule)
    {
        var id = await GetPermitJobGrain(schedule).RunNowAsync();
        ScheduleRun? run = null;
        await AdvanceUntilAsync(async () =>
        {
            run = (await GetFinishedRunsAsync(schedule)).FirstOrDefault(ended => ended.Id == id);
            return run is not null && !(await GetPermitJobGrain(schedule).GetAsync()).IsRunning;
        });
        return run!;
    }

    public ValueTask DisposeAsync() => OwnsCluster ? Cluster.DisposeAsync() : ValueTask.CompletedTask;
}
