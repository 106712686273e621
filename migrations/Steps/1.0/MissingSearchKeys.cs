namespace Actors.Migrations;

/// <summary>
/// Has the search keys filled that 0.1 and 1.0 filled only in the background, or when staff opened a list.
/// </summary>
[Step("1.0", "180-search-keys")]
internal sealed class MissingSearchKeys : IStep
{
    public void Run(StoredData data)
    {
        if (data.Scalar<bool>("SELECT EXISTS (SELECT 1 FROM print_member WHERE search_key = '')"))
        {
            data.RequestRebuild("member-search");
        }

        if (data.Scalar<bool>("SELECT EXISTS (SELECT 1 FROM push_message WHERE reference IS NULL)"))
        {
            data.RequestRebuild("message-search");
        }
    }
}
