namespace Actors.Api.Tallying.Doors;

/// <summary>Keeps a reader's connections open while the reader is usable.</summary>
internal sealed class ReaderCredentialValidator(IGrainFactory grains, TimeProvider time) : ICredentialValidator
{
    public async ValueTask<bool> AcceptsAsync(Credential credential)
    {
        if (credential is not ReaderCredential { Reader: var id })
        {
            return false;
        }

        var access = await grains.GetReaderGrain(id).GetAccessAsync(mayUseCache: true);
        return ReaderRules.GetAccessStatus(access, time.GetUtcNow()) is ReaderStatus.Usable;
    }
}
