using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Deletes members for staff. Every deletion is an erasure.</summary>
/// <remarks>
/// A deleted member and the member's PINs stop working before a call returns, and the erasure job removes the rest. If
/// the process stops before the erasure is requested, <see cref="MemberCleanUp"/> requests it.
/// </remarks>
public sealed class MemberRemover(MemberDirectory members, MemberFiles files, ErasureStore erasures)
{
    /// <summary>Deletes a member. Returns false if the member does not exist.</summary>
    public async Task<bool> DeleteAsync(long id, CancellationToken cancellationToken)
    {
        if (!await members.DeleteAsync(id, cancellationToken))
        {
            return false;
        }

        await erasures.RequestAsync(MemberDataHandler.KindName, $"{id}", CancellationToken.None);
        await files.DeleteAsync([id], CancellationToken.None);
        return true;
    }
}
