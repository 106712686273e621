using Actors.Mail;
using Actors.Settings;
using Actors.Silo;
using Actors.Silo.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.TestSilo;

/// <summary>Builds a silo or a client for a cluster that hosts alarm grains.</summary>
public static class AlarmHost
{
    /// <summary>Builds the host.</summary>
    /// <param name="arguments">Command-line settings, the same as for a silo.</param>
    /// <param name="isSilo">True for a silo, false for a cluster client.</param>
    public static IHost Build(string[] arguments, bool isSilo)
    {
        var builder = Host.CreateApplicationBuilder(arguments);
        var database = builder.Configuration["ConnectionStrings:Actors"]
            ?? throw new ArgumentException("ConnectionStrings:Actors is missing.", nameof(arguments));
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddActorsStorage(
            SiloModules.All,
            builder.Configuration["Data:Path"] ?? Path.GetTempPath(),
            database,
            exclusive: true
        );
        var cluster = new ClusterOptions { Endpoint = builder.Configuration["Cluster:Endpoint"] };
        if (isSilo)
        {
            builder.AddClusterSilo(SiloModules.All, cluster, redis: null);
            builder.Services.AddSingleton(new MailOptions()).AddMail(sendsMail: false);
            builder.Services.AddModuleServices([new Permits.PermitsGrainModule()]);
            builder.Services.Configure<ReminderOptions>(reminders =>
                reminders.MinimumReminderPeriod = AlarmGrain.ReminderPeriod
            );
        }
        else
        {
            builder.AddClusterClient(cluster, redis: null);
        }

        return builder.Build();
    }
}
