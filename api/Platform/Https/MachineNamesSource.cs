namespace Actors.Api.Https;

/// <summary>Returns the names and addresses that the local certificate must cover now.</summary>
internal delegate MachineNames MachineNamesSource();
