using Orleans.Runtime.Placement;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Runs connection tests in the silos, because the silos also send the real traffic.</summary>
public sealed class SiloTester(IGrainFactory grains)
{
    private const int MaxConcurrentSilos = 16;

    /// <summary>Runs a test on every active silo, because each silo has its own settings and network access.</summary>
    /// <param name="test">Calls a grain with the given new key. That grain is activated on the silo under test.</param>
    public async Task<Finding[]> TestEachSiloAsync(Func<Guid, Task<ImmutableArray<Finding>>> test)
    {
        var findings = new List<Finding>();
        var hosts = await GetManagementGrain().GetHosts(onlyActive: true);
        foreach (var batch in hosts.Keys.Order().Chunk(MaxConcurrentSilos))
        {
            var results = await Task.WhenAll(batch.Select(TestSiloAsync));
            findings.AddRange(results.SelectMany(result => result));
        }

        return [.. findings];

        async Task<ImmutableArray<Finding>> TestSiloAsync(SiloAddress silo)
        {
            try
            {
                // Ask Orleans to activate the probe grain on this silo. The placement hint applies only to a new
                // activation, so use a new grain key. RequestContext drops the hint when this method returns.
                RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
                return await test(Guid.NewGuid());
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                return
                [
                    Findings.Create(
                        $"{silo.Endpoint}",
                        Error,
                        Translatable("This silo did not finish the test."),
                        Translatable("See the Status page."),
                        exception.GetType().Name
                    ),
                ];
            }
        }
    }

    private IManagementGrain GetManagementGrain()
    {
        try
        {
            return grains.GetGrain<IManagementGrain>(0);
        }
        catch (ArgumentException exception) when (exception.ParamName is null)
        {
            // An API process learns the grain types from the first silo that it reaches.
            throw new SiloUnavailableException("No silo is known yet.", exception);
        }
    }
}
