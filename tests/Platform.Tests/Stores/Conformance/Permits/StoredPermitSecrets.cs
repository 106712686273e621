namespace Actors.Platform.Tests.Stores;

internal sealed class StoredPermitSecrets : ModuleSecrets
{
    public override SecretSetting[] Keys => [PermitNumbers.KeySetting];
}
