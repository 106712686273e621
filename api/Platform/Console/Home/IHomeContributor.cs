namespace Actors.Api.StaffConsole.Home;

/// <summary>Supplies a module's part of the home page.</summary>
public interface IHomeContributor
{
    ProductModule Product { get; }

    /// <summary>Reads what the caller may see, or returns null. It is not called while the module is off.</summary>
    Task<IHomeSummary?> LoadAsync(Caller caller, CancellationToken cancellationToken);

    /// <summary>Returns the module's step of the set-up checklist, or null if it has none.</summary>
    Task<SetupStep?> FindSetupStepAsync(CancellationToken cancellationToken) => Task.FromResult<SetupStep?>(null);

    /// <summary>Combines or omits the module's own status findings, and keeps all others.</summary>
    IEnumerable<Finding> CondenseFindings(IEnumerable<Finding> findings, Today today) => findings;
}
