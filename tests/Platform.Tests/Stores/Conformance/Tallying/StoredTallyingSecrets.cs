namespace Actors.Platform.Tests.Stores;

internal sealed class StoredTallyingSecrets : ModuleSecrets
{
    public override string[] StateNames => ["campaign", "shop"];
}
