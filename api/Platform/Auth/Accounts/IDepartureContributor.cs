namespace Actors.Api.Auth;

/// <summary>Says what deactivating a staff account means for a module's records. Register it as a singleton.</summary>
public interface IDepartureContributor
{
    Task<IReadOnlyList<DepartureEffect>> ListEffectsAsync(StaffAccount account, CancellationToken cancellationToken);
}

/// <summary>Something that ends with a staff account, or that goes on without it.</summary>
/// <param name="Text">One or two sentences that are true both before and after the deactivation.</param>
/// <param name="Ends">False if it goes on, so that an administrator may have to act.</param>
public sealed record DepartureEffect(LocalizableText Text, bool Ends)
{
    /// <summary>The path of the console's page on which staff can act, or null.</summary>
    public string? Href { get; init; }
}
