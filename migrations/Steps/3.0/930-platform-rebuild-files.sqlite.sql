-- Earlier releases wrote without secure_delete, so an erasure must wait until the files have been rebuilt once.
DELETE FROM job_run WHERE job = 'StorageScrubJob';
