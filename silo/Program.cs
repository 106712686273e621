using System.CommandLine;
using Actors.Mail;
using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Silo.Hosting;
using Actors.Silo.Telemetry;

var catalog = SiloSettings.Create();
var status = new Command("status", "prints the silos of the cluster: state, since when, when last heard");
var root = new RootCommand(
    $"""
    Runs a silo of a cluster, which holds grains for the servers (api). It needs ConnectionStrings:Actors.

    Any setting may come as an argument (--Cluster:Endpoint 10.0.0.7:11111), from the environment (Cluster__Endpoint=10.0.0.7:11111) or from appsettings.json:
    {string.Join("\n", catalog.Names.Order(StringComparer.Ordinal))}
    """
)
{
    status,
};

// without a command the silo runs
root.SetAction(static _ => Exit.Done);
if (Arguments.Read(root, args, out var code) is not { } arguments)
{
    return code;
}

var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { Args = arguments.Settings });
builder.Services.AddSingleton(TimeProvider.System);
if (catalog.Read(builder.Configuration, builder.Services) is { Count: > 0 } problems)
{
    return Exit.With(Exit.Refused, problems);
}

var connections = builder.Services.Find<ConnectionStringsOptions>();
if (connections.Actors is not { } database)
{
    return Exit.With(
        Exit.Refused,
        "A silo needs ConnectionStrings:Actors, the database of its cluster; without one the program api runs a silo of its own."
    );
}

builder.AddLogs();
builder.AddTelemetry(ProcessRole.Silo);
builder.Services.AddActorsStorage(builder.Services.Find<DataOptions>().FullPath, database, exclusive: true);
builder.AddClusterSilo(builder.Services.Find<ClusterOptions>(), connections.Redis);
builder.Services.AddConferences().AddPushSending().AddMail();
builder.Services.AddHostedService<MembershipLog>();
ProcessHeartbeat.Add(builder.Services, ProcessRole.Silo);

try
{
    using var host = builder.Build();
    if (arguments.Command == status)
    {
        await PrintStatusAsync(host.Services.GetRequiredService<IMembershipTable>());
        return Exit.Done;
    }

    using var health = builder.Services.Find<ClusterOptions>().HealthPort is { } port
        ? await new SiloHealth(host.Services).ListenAsync(port)
        : null;
    await host.RunAsync();
    // not 0 where it stopped for a reason that another start may mend
    return Environment.ExitCode;
}
catch (Exception failure) when (failure is not HostAbortedException)
{
    return Exit.With(Exit.Failed, failure.Message.ReplaceLineEndings(" ").Trim());
}

// the silos as the cluster's own list has them
static async Task PrintStatusAsync(IMembershipTable table)
{
    await table.InitializeMembershipTableAsync(tryInitTableVersion: false, CancellationToken.None);
    var silos = (await table.ReadAllAsync(CancellationToken.None)).Members.Select(member => member.Item1).ToList();
    var now = TimeProvider.System.GetUtcNow().UtcDateTime;
    foreach (var silo in silos.OrderBy(silo => silo.Status is SiloStatus.Dead).ThenBy(silo => silo.SiloAddress))
    {
        var age = Math.Max(0, (now - silo.IAmAliveTime).TotalSeconds);
        Console.WriteLine(
            $"{silo.SiloAddress.Endpoint, -24}{silo.Status, -14}since {silo.StartTime:yyyy-MM-dd HH:mm:ss}Z, heard {age:0} s ago"
        );
    }

    Console.WriteLine($"{silos.Count(silo => silo.Status is SiloStatus.Active)} active silos");
}
