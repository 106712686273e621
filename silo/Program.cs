using System.CommandLine;
using Actors;
using Actors.Mail;
using Actors.Operations;
using Actors.Organisations;
using Actors.Privacy;
using Actors.Silo;
using Actors.Silo.Hosting;
using Actors.Silo.Telemetry;

var catalog = SiloSettings.Create(SiloModules.All);
var status = new Command("status", "Lists the silos of the cluster with their state, start time and last heartbeat.");
var root = new RootCommand(
    $"""
    Runs a silo, which hosts grains for the API processes of a cluster. Requires ConnectionStrings:Actors.

    Settings can be passed as arguments (--Cluster:Endpoint 10.0.0.7:11111), as environment variables
    (Cluster__Endpoint=10.0.0.7:11111) or in appsettings.json. The available settings are:
    {string.Join("\n", catalog.Names.Order(StringComparer.Ordinal))}
    """
)
{
    status,
};

// Give the root command an empty action, so that the parser accepts a command line without a subcommand. In that case,
// the code below runs the silo.
root.SetAction(static _ => Exit.Success);
if (ParsedCommandLine.Parse(root, args, out var code) is not { } arguments)
{
    return code;
}

var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { Args = arguments.Settings });
builder.Services.AddSingleton(TimeProvider.System);
if (catalog.BindAndValidate(builder.Configuration, builder.Services) is { Count: > 0 } problems)
{
    return Exit.WithMessage(Exit.InvalidUsage, problems);
}

var connections = builder.Services.GetSettings<ConnectionStringsOptions>();
if (connections.Actors is not { } database)
{
    return Exit.WithMessage(
        Exit.InvalidUsage,
        "A silo requires ConnectionStrings:Actors, the cluster's database. "
            + "For a single-node installation, run only the program actors, which hosts its own silo."
    );
}

builder.AddLogs();
builder.AddTelemetry(ProcessRole.Silo);
var cluster = builder.Services.GetSettings<ClusterOptions>();
var clusterIdentity = $"{cluster.Id} in {(connections.Redis is null ? "PostgreSQL" : "Redis")}";
builder.Services.AddActorsStorage(
    SiloModules.All,
    builder.Services.GetSettings<DataOptions>().FullPath,
    database,
    exclusive: arguments.Command != status,
    arguments.Command == status ? null : clusterIdentity
);
if (arguments.Command != status)
{
    builder.Services.ApplySecretsKeyAtStartup().AddOrganisationRefresher().AddEpochAndClockMonitors();
    builder.Services.AddClusterBackupsWithErasures(
        builder.Services.GetSettings<BackupOptions>(),
        database,
        isSilo: true
    );
}

builder.AddClusterSilo(SiloModules.All, cluster, connections.Redis);
if (connections.Redis is not null && arguments.Command != status)
{
    builder.Services.AddRedisMembershipMirror();
}

builder.Services.AddModuleServices(SiloModules.All);
builder.Services.AddMail();
builder.Services.AddHostedService<MembershipLog>();
ProcessHeartbeat.Register(builder.Services, ProcessRole.Silo);
builder.Services.AddMemoryReleaser();
RetentionReporter.Register(builder.Services, ProcessRole.Silo);

try
{
    using var host = builder.Build();
    if (arguments.Command == status)
    {
        await PrintStatusAsync(host.Services.GetRequiredService<IMembershipTable>());
        return Exit.Success;
    }

    using var health = cluster.HealthPort is { } port ? await new SiloHealth(host.Services).ListenAsync(port) : null;
    await host.RunAsync();
    // The exit code is nonzero if the silo stopped because of a failure that a restart may fix.
    return Environment.ExitCode;
}
catch (Exception exception) when (exception is not HostAbortedException)
{
    return Exit.WithMessage(Exit.Failure, exception.Message.ReplaceLineEndings(" ").Trim());
}

// Prints the Orleans membership table.
static async Task PrintStatusAsync(IMembershipTable table)
{
    await table.InitializeMembershipTableAsync(tryInitTableVersion: false, CancellationToken.None);
    var silos = (await table.ReadAllAsync(CancellationToken.None)).Members.Select(member => member.Item1).ToList();
    var now = TimeProvider.System.GetUtcNow().UtcDateTime;
    foreach (var silo in silos.OrderBy(silo => silo.Status is SiloStatus.Dead).ThenBy(silo => silo.SiloAddress))
    {
        var age = Math.Max(0, (now - silo.IAmAliveTime).TotalSeconds);
        Console.WriteLine(
            $"{silo.SiloAddress.Endpoint, -24}{silo.Status, -14}"
                + $"started {silo.StartTime:yyyy-MM-dd HH:mm:ss}Z, last heartbeat {age:0} s ago"
        );
    }

    Console.WriteLine($"{silos.Count(silo => silo.Status is SiloStatus.Active)} active silos");
}
