namespace Actors.Permits;

/// <summary>The emails about permits that stop when a colleague leaves or loses the role.</summary>
public static class PermitStaffMails
{
    /// <summary>The staff role that handles permits.</summary>
    public const string Role = "permits";

    private static readonly string[] s_topics = ["alert", "instructor", "report", "total", "correction", "dashboard"];

    internal static IServiceCollection AddPermitStaffMails(this IServiceCollection services)
    {
        foreach (var topic in s_topics)
        {
            services.AddSingleton(new StaffMailKind($"permit-{topic}-", Role));
        }

        return services;
    }
}
