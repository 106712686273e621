namespace Actors.Permits.Tests.Api;

/// <summary>Tests that the mail queue finds a reviewer. <c>PermitMailsTests</c> tests what the reviewer decides.</summary>
[Collection(PermitCollection.Name)]
public sealed class MailReviewerTests(PermitApi api)
{
    [Fact]
    public void AlertEmail_InTheQueue_HasItsReviewer()
    {
        var alert = new PermitAlert
        {
            Key = "1-1",
            Code = AlertCode.EndMissing,
            Group = new("75", "Paris"),
            OpenedAt = DateTimeOffset.UnixEpoch,
        };
        var mailId = PermitMailIds.ForAlert(alert.Key, alert);

        var reviewer = Assert.Single(api.Services.GetServices<IMailReviewer>(), candidate =>
            candidate.CanReview(mailId)
        );

        Assert.IsType<AlertMailReviewer>(reviewer);
    }

    [Fact]
    public void MorningEmail_WhichIsQueuedWithoutItsList_HasItsReviewer() =>
        Assert.Single(api.Services.GetServices<IMailReviewer>().OfType<InstructorMails>());
}
