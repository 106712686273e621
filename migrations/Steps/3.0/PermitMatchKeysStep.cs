namespace Actors.Migrations;

/// <summary>Gives permits the keys by which an import finds those that it must compare with its rows.</summary>
[Step("3.0", "901-permits-fill-match-keys")]
internal sealed class PermitMatchKeysStep : IStep
{
    public void Run(StoredData data) => data.RequestRebuild("permit-match");
}
