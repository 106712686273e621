namespace Actors.Api.Operations;

/// <summary>A module and whether it is switched on.</summary>
/// <param name="SetInConfiguration">Whether <c>Organisation:DisabledModules</c> keeps it switched off.</param>
internal sealed record ModuleInfo(string Name, bool Enabled, bool SetInConfiguration);
