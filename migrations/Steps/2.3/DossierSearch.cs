namespace Actors.Migrations;

/// <summary>Has the columns filled that the previous step added to dossiers and alerts.</summary>
[Step("2.3", "permits-106-fill-dossier-search")]
internal sealed class DossierSearch : IStep
{
    public void Run(StoredData data) => data.RequestRebuild("dossier-search");
}
