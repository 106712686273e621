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

        var reader = await grains.GetReaderGrain(id).GetAsync();
        return ReaderRules.GetValidityStatus(reader, time.GetUtcNow()) is ReaderStatus.Usable;
    }
}
