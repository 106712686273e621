using Actors.Api.Operations;

namespace Actors.Api.Meetings;

/// <summary>Tests the connection from each silo to each BigBlueButton server.</summary>
internal sealed class BbbTestService(IGrainFactory grains, SiloTester silos, StaffActions actions)
{
    public Task<Finding[]> TestBbbAsync(Caller caller) =>
        actions.RunAsync(caller, MeetingAudit.TestBbb, Scopes.Admin, "", () =>
            silos.TestEachSiloAsync(id => grains.GetBbbProbeGrain(id).TestBbbAsync())
        );
}
