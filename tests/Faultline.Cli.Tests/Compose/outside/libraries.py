"""Uses the client libraries of Stripe and Amazon, and sends mails, with nothing set up for a test."""
import importlib
import smtplib
import ssl

stripe = importlib.import_module("stripe")
stripe.__dict__.update(api_key="sk_test_none", max_network_retries=2, enable_telemetry=False)
print("charged", stripe.Charge.create(amount=100, currency="eur").id)

s3 = importlib.import_module("boto3").client("s3", "us-east-1", aws_access_key_id="id", aws_secret_access_key="none")
print("stored", s3.put_object(Bucket="receipts", Key="2027/a.txt", Body=b"x" * 300_000)["ETag"])
print("read", s3.get_object(Bucket="receipts", Key="2027/a.txt")["Body"].read().decode())

context = ssl.create_default_context()
with smtplib.SMTP("smtp.mail.test", 587) as upgraded:
    upgraded.starttls(context=context)
    upgraded.login("shop", "none")
    upgraded.sendmail("shop@shop.test", ["a@shop.test", "b@shop.test"], "Subject: paid\n\n.\nthanks")
with smtplib.SMTP_SSL("smtp.mail.test", context=context) as encrypted:
    encrypted.sendmail("shop@shop.test", "c@shop.test", "Subject: paid")
print("mailed")
